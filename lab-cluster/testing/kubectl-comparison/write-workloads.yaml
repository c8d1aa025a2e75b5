# Rollouts of DaemonSets and StatefulSets, draining a node, and kustomize.
settleSeconds: 30
files:
  sets.yaml: |
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: agent}
    spec:
      selector: {matchLabels: {app: agent}}
      template:
        metadata: {labels: {app: agent}}
        spec:
          containers: [{name: main, image: "nginx:1.27"}]
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      serviceName: db
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec:
          nodeSelector: {kubernetes.io/hostname: node-2}
          containers:
          - name: main
            image: nginx:1.27
            ports: [{name: http, containerPort: 80}, {containerPort: 81}]
            env: [{name: A, value: "1"}]
            resources: {requests: {cpu: 10m}}
            readinessProbe: {httpGet: {path: /, port: 80}}
  base/web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          serviceAccountName: web
          containers: [{name: web, image: "nginx:1.27", envFrom: [{configMapRef: {name: settings}}, {secretRef: {name: login}}]}]
    ---
    {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
    ---
    {apiVersion: v1, kind: ServiceAccount, metadata: {name: web}}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: web}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
    subjects: [{kind: ServiceAccount, name: web, namespace: default}]
  base/app.conf: "port = 80\n"
  base/kustomization.yaml: |
    resources: [web.yaml]
    configMapGenerator: [{name: settings, literals: [COLOR=blue, 'SIZE="10"'], files: [app.conf]}]
    secretGenerator: [{name: login, literals: [PASSWORD=secret]}]
  test/memory.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec: {template: {spec: {containers: [{name: web, resources: {limits: {memory: 64Mi}}}]}}}
  test/kustomization.yaml: |
    resources: [../base]
    namespace: test
    namePrefix: test-
    labels: [{pairs: {stage: test}, includeSelectors: true}, {pairs: {team: shop}}]
    commonAnnotations: {owner: ann}
    images: [{name: nginx, newTag: "1.28"}]
    replicas: [{name: web, count: 2}]
    configMapGenerator: [{name: settings, behavior: merge, literals: [COLOR=red]}]
    patches:
    - path: memory.yaml
    - target: {kind: Service, name: w.*}
      patch: '[{"op": "add", "path": "/spec/type", "value": "NodePort"}]'
commands: |
  kubectl apply -f sets.yaml
  kubectl apply -f sets.yaml
  kubectl rollout status ds/agent
  kubectl rollout status sts db
  kubectl rollout undo ds/agent
  kubectl set image ds/agent sts/db main=nginx:1.28
  kubectl rollout history ds/agent
  kubectl rollout history sts/db --revision=1
  kubectl rollout history ds/agent --revision=1 -o jsonpath='{.kind}'
  kubectl rollout undo ds/agent --dry-run=client
  kubectl rollout undo ds/agent sts/db
  kubectl rollout undo sts/db --to-revision=3 # differs: stock says "rolled back" although the template is that of the revision
  kubectl rollout pause ds/agent
  kubectl scale sts db --replicas=2 --timeout=1m
  kubectl expose sts db
  kubectl set image sts/db main=nginx:1.27 other=nginx third=nginx # differs: stock prints the errors in a random order
  kubectl create deploy bad --image=nginx --replicas=1 -- false; kubectl patch deploy bad -p '{"spec":{"minReadySeconds":300}}'
  kubectl rollout status deploy/bad --timeout=2s
  kubectl rollout status deploy/bad --watch=false
  kubectl delete deploy bad --cascade=foreground
  kubectl run lone --image=nginx --overrides='{"spec":{"nodeName":"node-2"}}'
  kubectl create pdb db --selector=app=db --min-available=2
  kubectl drain node-2 --ignore-daemonsets
  kubectl drain node-2 --force
  kubectl drain node-2 --force --ignore-daemonsets --dry-run=client # differs: stock prints the warnings in a random order
  kubectl drain node-2 --force --ignore-daemonsets --pod-selector=run=lone
  kubectl drain node-2 --pod-selector=statefulset.kubernetes.io/pod-name=db-0 --timeout=2s
  kubectl drain node-2 --pod-selector=statefulset.kubernetes.io/pod-name=db-1 --disable-eviction
  kubectl uncordon node-1 node-2
  kubectl run hi --image=busybox --restart=Never --rm --attach -- sh -c 'sleep 5; echo hi'
  echo 'echo $((6*7))' | kubectl run sum --image=busybox --restart=Never --rm -i -q -- sh
  kubectl kustomize base
  kubectl kustomize test
  kubectl kustomize .
  kubectl apply -k test
  kubectl create ns test; kubectl apply -k test
  kubectl get -k test -o name
  kubectl diff -k test
  kubectl delete -k test
  kubectl apply -k test -f sets.yaml
