# What kubectl 1.35 and 1.36 change.
kubernetes: "1.36"
settleSeconds: 5
addons: false
masks: [uid, time, version, suffix, address, eventName]
files:
  web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web }
    spec:
      selector: { matchLabels: { app: web } }
      template:
        metadata: { labels: { app: web } }
        spec: { containers: [{ name: c, image: "nginx:1.27" }] }
  others.yaml: |
    apiVersion: v1
    kind: Pod
    metadata: { name: one }
    spec:
      nodeName: node-1
      resources: { requests: { cpu: 300m }, limits: { memory: 200Mi } }
      volumes: [{ name: env, emptyDir: {} }, { name: art, image: { reference: "busybox:1.36" } }]
      initContainers:
        - { name: first, image: "busybox:1.36", command: [sh, -c, "echo \"A='1'\" > /e/env"], volumeMounts: [{ name: env, mountPath: /e }] }
      containers:
        - { name: c, image: "nginx:1.27", env: [{ name: A, valueFrom: { fileKeyRef: { volumeName: env, path: env, key: A } } }] }
    ---
    { apiVersion: v1, kind: Service, metadata: { name: web }, spec: { ports: [{ port: 80, appProtocol: http }] } }
    ---
    { apiVersion: v1, kind: ServiceAccount, metadata: { name: robot }, imagePullSecrets: [{ name: a }, { name: b }] }
    ---
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: { name: boats.harbor.example }
    spec:
      group: harbor.example
      scope: Namespaced
      names: { plural: boats, kind: Boat }
      versions:
        - name: v1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              properties: { spec: { type: object, x-kubernetes-preserve-unknown-fields: true } }
  boat.yaml: |
    { apiVersion: harbor.example/v1, kind: Boat, metadata: { name: b }, spec: { podCIDRs: a, clusterIP: b, TLSConfig: c, podIPs: d, apiUrl: e } }
  odd.yaml: |
    apiVersion: harbor.example/v1
    kind: Boat
    metadata: { name: odd }
    spec:
      keys: { "10": 1, "9": 1, "no": 1, "T": 1, "1e3": 1, "0x1F": 1, "1_0": 1, "1.2.3": 1, "2026-1-2": 1, "a/b.c-d": 1, ".a": 1, "a-": 1, "a b": 1, "": 1, "é": 1, "inf": 1, "a\tb\n": 1, "_": 1 }
      lists: [[], [{}], [[1], [2]], [{ a: 1.5 }, null, true], [{ a: 1 }, { b: "x\ny" }]]
      texts: ["", "<a & \"b\">\\", "one\n  two\n\n\tthree\n", "\nx", "\e\a\x01\r\u00a0\u200b\u2028 é😀"]
  alpha.rc: |
    { apiVersion: kubectl.config.k8s.io/v9, kind: Preference }
    ---
    apiVersion: kubectl.config.k8s.io/v1alpha1
    kind: Preference
    overrides: [{ command: get, flags: [{ name: output, default: name }] }]
  head.rc: |
    apiVersion: kubectl.config.k8s.io/v1beta1
    kind: Preference
setup: |
  kubectl apply -f web.yaml -f others.yaml
  kubectl create cronjob tick --image=busybox --schedule='0 0 1 6 *'
  kubectl create secret generic key --from-literal=a=1 --save-config
  kubectl run lost --image=nginx:nope --annotations=kubectl.kubernetes.io/default-container=gone
  sleep 20
  kubectl apply -f boat.yaml
  kubectl set image deployment/web c=nginx:1.28
commands: |
  kubectl version --client | grep Kustomize
  kubectl create -f odd.yaml --dry-run=client -o kyaml
  kubectl create -f odd.yaml --dry-run=client -o kyaml | kubectl create -f - -o jsonpath='{.spec}'
  kubectl get sa -o kyaml
  kubectl get pods -l a=b -o KYAML
  kubectl create deployment d --image=nginx --dry-run=client -o kyaml
  kubectl create configmap m --from-literal=10=a --from-literal=9=b --from-file=head.rc -o kyaml
  kubectl run r --image=nginx --port=80 --expose --dry-run=client -o kyaml
  kubectl expose deployment web --name=e --port=80 --dry-run=client -o kyaml
  kubectl set env -f web.yaml --local A=1 -o kyaml
  kubectl rollout history deployment/web --revision=1 -o kyaml | head -5
  kubectl rollout undo deployment/web --dry-run=server -o kyaml | head -5
  kubectl events --for=deployment/web -o kyaml | head -12
  kubectl config view -o kyaml | head -5
  kubectl api-resources --api-group=policy -o kyaml | grep -v Hash
  kubectl api-resources -o nope
  kubectl get pods -o nope
  KUBECTL_KYAML=false kubectl get pods -o kyaml
  kubectl version -o kyaml
  printf '#!/bin/sh\ngrep name: "$1"; sed -i /^....name:..b/s/b/c/ "$1"' > ed; chmod +x ed; KUBE_EDITOR=./ed kubectl edit sa robot -o kyaml | head -11
  kubectl auth whoami --as=ann --as-user-extra=acme.com/team=a --as-user-extra=acme.com/team=b --as-user-extra=odd -o kyaml
  kubectl auth whoami --as-user-extra=a=b 2>&1 | cut -c1-40
  kubectl config set-context other -n shop; kubectl config view -o jsonpath='{.contexts[?(@.name=="other")].context.namespace}'
  kubectl describe pod one | sed -n '/^Containers/,/^QoS/p' | grep -v 'ID:\|Started'
  kubectl describe pod one | grep -o 'spec.*started'
  kubectl describe sa
  kubectl describe sa rob
  kubectl describe sa robot
  kubectl describe sa --show-events | grep -c Events
  kubectl describe service web
  kubectl describe cronjob tick | grep -B1 -A1 Zone
  kubectl describe node node-1 | grep 'Version\|^  cpu \|^  memory '
  kubectl describe boat b | sed -n '/^Spec/,$p'
  kubectl explain pod.spec.os -R | grep -A3 FIELDS
  kubectl explain pod -r
  kubectl explain pod -R --max-depth=1
  kubectl wait pod/one --for=create --for=condition=Ready --for=jsonpath='{.status.phase}'=Running
  kubectl wait pod/one --for=condition=Ready --for=condition=Nope --timeout=0
  kubectl wait pod/one
  kubectl apply -f web.yaml -f boat.yaml --dry-run=client
  kubectl apply -f others.yaml --dry-run=client # differs: as without a dry run, a stock kubectl patches a pod whose volumes the server has extended
  kubectl apply -f web.yaml --dry-run=client -o jsonpath='{.spec.template.spec.containers}'
  kubectl create configmap m --dry-run=client -o yaml | kubectl apply -f - --dry-run=client
  kubectl rollout undo deployment/web
  kubectl scale deployment nope --replicas=1
  kubectl scale deployment web --replicas=2 --dry-run=client -o jsonpath='{.spec.replicas}'
  kubectl label sa robot a=1; kubectl label sa robot a=1; kubectl label sa robot a- b=2; kubectl label sa robot b- --overwrite
  kubectl create secret generic key --from-literal=a=2 --dry-run=client -o yaml | kubectl diff -f - --show-secrets | grep ' a:'
  kubectl exec one -c nope -- true
  kubectl exec lost -- true
  kubectl attach one -c nope
  kubectl logs one -c nope
  kubectl logs lost -f --pod-running-timeout=1500ms 2>&1 | cut -c1-50
  kubectl drain node-1 --dry-run=client --delete-emptydir-data
  kubectl debug one -c d --image=busybox; kubectl get pod one -o jsonpath='{.spec.ephemeralContainers[0].securityContext}'
  kubectl debug one -c e --image=busybox --profile=legacy
  kubectl ls; kubectl remove; kubectl inspect; kubectl stats
  kubectl kuberc view
  echo y | kubectl kuberc view; cat ~/.kube/kuberc; echo n | kubectl delete sa robot; rm ~/.kube/kuberc
  kubectl kuberc set --section defaults --command get --option output=name; kubectl get sa; kubectl get sa robot -ojsonpath='{.kind}'
  kubectl kuberc set --section defaults --command get --option output=wide
  kubectl kuberc set --section aliases --name kind --command get --prependarg sa --option '--output=jsonpath={.kind}'; kubectl kind robot
  kubectl kuberc set --section aliases --name kind --command get --appendarg robot --overwrite; kubectl kind; kubectl kind -o name
  kubectl kuberc set --section aliases --name ns --command 'create namespace' --option dry-run=client; kubectl ns shop
  kubectl kuberc set --section aliases --name get --command describe; kubectl get sa robot
  kubectl kuberc set --section credentialplugin --policy Allowlist --allowlist-entry command=a,command=b; kubectl kuberc view -o kyaml
  KUBERC=off kubectl kuberc view; KUBERC=off kubectl get sa --kuberc=x; KUBECTL_KUBERC=false kubectl get sa robot | wc -l
  for flags in '' '--section x' '--section aliases' '--section aliases --name kind --command get'; do kubectl kuberc set $flags; done
  for flags in '' '--name a' '--appendarg a' '--command run --option a'; do kubectl kuberc set --section defaults $flags; done
  for flags in '' --policy=x --policy=Allowlist '--policy=DenyAll --allowlist-entry=a'; do kubectl kuberc set --section credentialplugin $flags; done
  for entry in a name=a x=a command=; do kubectl kuberc set --section credentialplugin --policy Allowlist --allowlist-entry $entry; done
  echo 'a: [' > ~/.kube/kuberc; kubectl get sa robot -o name; rm ~/.kube/kuberc
  KUBERC=alpha.rc kubectl get sa; kubectl get sa --kuberc nope; kubectl get sa --kuberc=
  for text in 'aliases: [{name: a1}]' 'aliases: [{name: a}, {name: a}]' 'aliases: 1' 'aliases: [{name: a, command: nope}]'; do (cat head.rc; echo "$text") > rc; kubectl a --kuberc=rc; done
  for text in 'name: -o' 'name: x' 'name: watch, default: x' 'name: watch, default: true' 'name: selector, x: 1'; do (cat head.rc; echo "defaults: [{command: nope}, {command: get, options: [{$text}]}]") > rc; kubectl get sa -o name --kuberc=rc; done
  for text in 'Policy: x' 'Policy: Allowlist' 'Allowlist: []'; do (cat head.rc; echo "credentialPlugin$text") > rc; kubectl get sa --kuberc=rc; done
