# The rarer ways to change objects: merges of apply, prune, replace, edit, set, label, taint, drain and delete. No pod here runs.
settleSeconds: 0
addons: false
files:
  first.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, finalizers: [example.com/a, example.com/b], annotations: {note: a}}
    spec:
      replicas: 0
      minReadySeconds: 3
      strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1}}
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          initContainers: [{name: init, image: busybox}]
          containers:
          - {name: web, image: nginx, args: [a, b], ports: [{containerPort: 80}, {containerPort: 81}], env: [{name: A, value: a}, {name: B, value: b}]}
          - {name: web-side, image: busybox}
          volumes: [{name: data, emptyDir: {}}]
  second.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, finalizers: [example.com/b, example.com/c]}
    spec:
      replicas: 0
      minReadySeconds: null
      strategy: {type: Recreate}
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          initContainers: [{name: init, image: busybox}]
          containers:
          - {name: web-side, image: busybox}
          - {name: web, image: nginx, args: [b], ports: [{containerPort: 81, name: alt}], env: [{name: B, value: b}, {name: A, value: a}]}
          volumes: [{name: data, hostPath: {path: /data}}]
  frozen.yaml: "{apiVersion: v1, kind: ConfigMap, metadata: {name: frozen}, immutable: true, data: {a: one}}\n"
  far.yaml: "{apiVersion: v1, kind: ConfigMap, metadata: {name: far, namespace: kube-public, labels: {set: a}}}\n"
  set.yaml: |
    {apiVersion: v1, kind: ConfigMap, metadata: {name: near, labels: {set: a}}, data: {a.b: "1", C: "2"}}
    ---
    {apiVersion: v1, kind: Secret, metadata: {name: near, labels: {set: a}}, data: {KEY: aGk=}}
    ---
    {apiVersion: v1, kind: Namespace, metadata: {name: extra, labels: {set: a}}}
  stream.json: |
    {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "json-1"}}
    {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "json-2"}}
  patch.yaml: "data: {from: file}\n"
  pods.yaml: |
    {apiVersion: v1, kind: Node, metadata: {name: paper, labels: {made: paper}}}
    ---
    {apiVersion: v1, kind: Pod, metadata: {name: scratch, labels: {pod: scratch}}, spec: {nodeName: paper, tolerations: [{operator: Exists}], containers: [{name: a, image: nginx}], volumes: [{name: a, emptyDir: {}}]}}
    ---
    {apiVersion: v1, kind: Pod, metadata: {name: done, labels: {pod: done}}, spec: {nodeName: paper, tolerations: [{operator: Exists}], containers: [{name: a, image: nginx}], volumes: [{name: a, emptyDir: {}}]}}
    ---
    {apiVersion: v1, kind: Pod, metadata: {name: mirror, labels: {pod: mirror}, annotations: {kubernetes.io/config.mirror: a}}, spec: {nodeName: paper, tolerations: [{operator: Exists}], containers: [{name: a, image: nginx}]}}
commands: |
  kubectl apply -f first.yaml
  kubectl apply -f second.yaml --dry-run=server -o jsonpath='{.metadata.finalizers} {.spec.minReadySeconds} {.spec.strategy} {..containers[*].name} {..args} {..ports} {..env} {..volumes}'
  kubectl diff -f second.yaml | grep '^[-+] '
  kubectl diff -f first.yaml --server-side --show-managed-fields | grep -c '^+ *manager: kubectl$'
  KUBECTL_EXTERNAL_DIFF=ls kubectl diff -f first.yaml -f set.yaml | grep v1
  KUBECTL_EXTERNAL_DIFF=no-such-diff kubectl diff -f first.yaml # differs: ours adds that the program may be real, but not simulated
  kubectl diff -f frozen.yaml --server-side | grep '^[-+] .*one'
  kubectl apply -f frozen.yaml --field-manager=me -o jsonpath='{.metadata.managedFields[*].manager}'
  sed s/one/two/ frozen.yaml | kubectl apply -f -
  sed s/one/two/ frozen.yaml | kubectl apply -f - --force; kubectl get cm frozen -o jsonpath='{.data}'
  sed 's/a: one/a b: three/' frozen.yaml | kubectl apply -f - --force >/dev/null 2>&1; echo $?; kubectl get cm frozen -o jsonpath='{.data}'
  kubectl apply -f far.yaml -n default
  kubectl apply -f far.yaml -f set.yaml -o jsonpath='{.kind} {.items[*].metadata.name}'
  kubectl diff -f far.yaml --prune -l set=a 2>/dev/null | grep '^-  name:'
  kubectl apply -f set.yaml -f far.yaml --prune -l set=a --prune-allowlist=core/v1/ConfigMap
  head -1 set.yaml | kubectl apply -f - --prune -l set=a --dry-run=client 2>/dev/null
  head -1 set.yaml | kubectl apply -f - --prune -l set=a --dry-run=server --prune-allowlist=core/v1/Secret
  kubectl apply -f stream.json
  echo '{apiVersion: v1, kind: ConfigMap, metadata: {generateName: a-}}' | kubectl apply -f -
  echo '{apiVersion: v1, kind: ConfigMap, metadata: {generateName: a-}}' | kubectl apply -f - --server-side
  echo '{apiVersion: v1, kind: ConfigMap}' | kubectl replace -f -
  echo '{apiVersion: v1, kind: ConfigMap}' | kubectl delete -f -
  echo 'metadata: {name: a}' | kubectl apply -f -
  echo 'metadata: {name: a}' | kubectl apply -f - --validate=false
  echo '- a' | kubectl apply -f - # differs: stock adds advice about --validate
  printf 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: before}\n---\nkind: [\n' | kubectl create -f -
  printf 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: loose}\nnope: 1\n' | kubectl create -f - --validate=ignore --save-config -o jsonpath='{.metadata.annotations}'
  kubectl create cm plain --from-literal=a=1; kubectl get cm plain -o jsonpath='{.metadata.annotations}'
  kubectl create cm plain --dry-run=client -o yaml > plain.yaml; kubectl apply set-last-applied -f plain.yaml
  kubectl apply set-last-applied -f plain.yaml --create-annotation --dry-run=client; kubectl get cm plain -o jsonpath='{.metadata.annotations}'
  kubectl apply set-last-applied -f plain.yaml --create-annotation; kubectl apply view-last-applied -f plain.yaml
  kubectl patch cm plain -p '{"metadata":{"finalizers":["example.com/keep"]}}'; kubectl delete cm plain --timeout=1s
  kubectl apply -f plain.yaml
  kubectl delete cm plain --wait=false --now
  kubectl replace -f frozen.yaml --dry-run=client
  sed 's/frozen/fresh/' frozen.yaml | kubectl replace -f - --force --grace-period=0
  sed 's/name: frozen/name: frozen, resourceVersion: "1"/' frozen.yaml | kubectl replace -f -
  echo '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"json-1"},"data":{"a":"raw"}}' > raw.json; kubectl replace --raw /api/v1/namespaces/default/configmaps/json-1 -f raw.json | grep -o '"data":{"a":"raw"}'
  kubectl patch cm json-1 --patch-file=patch.yaml -o jsonpath='{.data}'
  kubectl patch -f frozen.yaml --local --type=json -p '[{"op":"remove","path":"/data"}]' -o yaml
  kubectl patch -f first.yaml --local -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","image":"httpd"}]}}}}' -o jsonpath='{..image}'
  kubectl patch -f frozen.yaml --local --type=merge -p '{}'
  KUBE_EDITOR='sed -i s/raw/edited/' kubectl edit cm json-1 json-2 --output-patch
  EDITOR='sed -i s/edited/again/' kubectl edit cm json-1 -o json --output-patch
  KUBE_EDITOR='sed -i s/again/denied/' kubectl edit cm json-1 --as=system:kube-controller-manager 2>&1 | sed 's/edit-[0-9]*/edit/'
  kubectl label cm json-1 json-2 a=1 b=2
  kubectl label cm json-1 json-2 --list b-
  kubectl label cm json-1 a=2 b=3 2>&1 | sort
  kubectl label cm json-1 b- c=3
  kubectl label cm json-1 nope- --dry-run=client
  kubectl label cm json-1 d=4 --resource-version=1
  kubectl label cm -A --field-selector metadata.name=far e=5 -o jsonpath='{.metadata.labels}'
  kubectl annotate cm json-1 a=1=2 b='x y' nope- --dry-run=server -o jsonpath='{.metadata.annotations.a} {.metadata.annotations.b}'
  kubectl annotate cm before kubernetes.io/change-cause=a; kubectl annotate cm before kubernetes.io/change-cause=b; kubectl annotate cm before --list
  kubectl set env deploy/web -c '*-side' --prefix=X_ -e A=1 -e EMPTY= -o jsonpath='{..containers[1].env} {..initContainers[0].env}'
  printf 'P=1 # one\n# note\nQ=2\n' | kubectl set env deploy/web -c web -e - A- --dry-run=client -o jsonpath='{..containers[0].env}'
  kubectl set env deploy/web -c web A- B- --dry-run=server -o jsonpath='{..containers[0].env}'
  kubectl set env deploy/web -c web A=a C=c --overwrite=false --dry-run=client
  kubectl set env deploy/web -c web --from=cm/near
  kubectl set env deploy/web -c web --from=secret/near
  kubectl patch deploy web -p '{"spec":{"template":{"spec":{"initContainers":[{"name":"init","env":[{"name":"POD","valueFrom":{"fieldRef":{"fieldPath":"metadata.name"}}},{"name":"CPU","valueFrom":{"resourceFieldRef":{"resource":"limits.cpu"}}}]}]}}}}'; kubectl set env deploy/web --list
  kubectl patch cm near -p '{"data":{"C":null}}'; kubectl patch secret near -p '{"data":null}'; kubectl set env deploy/web -c web --list --resolve # differs: stock exits with 0 although it cannot resolve a variable
  kubectl set image deploy/web init=alpine nope=a -o jsonpath='{..initContainers[0].image}'
  kubectl set image -f first.yaml --local '*=httpd' -o jsonpath='{..image}'
  kubectl create cj tick --image=busybox --schedule=@yearly; kubectl set image cj/tick tick=alpine -o jsonpath='{..image}'
  kubectl set resources deploy web -c nope --limits=cpu=1
  kubectl set resources deploy web -c 'web*' --limits=cpu=1 --dry-run=client -o jsonpath='{..containers[*].resources} {..initContainers[*].resources}'
  kubectl set sa deploy web robot -o jsonpath='{..serviceAccountName}'
  kubectl create svc clusterip web --tcp=80; kubectl set selector svc web 'a in (b)'
  kubectl set selector svc web a=b,c=d -o jsonpath='{.spec.selector}'
  kubectl create clusterrolebinding b --clusterrole=view --user=ann; kubectl set subject clusterrolebinding b --user=bob --user=ann --user=al --group=g -o jsonpath='{.subjects[*].name}'
  kubectl set subject clusterrolebinding b --user=ann
  kubectl set subject cm near --user=ann
  kubectl scale deploy web nope --replicas=0 --current-replicas=0 --record 2>&1; kubectl get deploy web -o jsonpath='{.metadata.annotations.kubernetes\.io/change-cause}'
  kubectl rollout history deploy/web --revision=1 -o jsonpath='{.kind} {..containers[0].image}'
  kubectl rollout status deploy/web --revision=1
  kubectl rollout restart deploy/web -o jsonpath='{.spec.template.metadata.annotations}'
  kubectl rollout undo deploy/web --to-revision=1 --dry-run=server
  kubectl rollout pause deploy/web --as=system:kube-controller-manager
  kubectl taint node node-1 a=1:NoSchedule a:NoExecute b:NoSchedule -o jsonpath='{.spec.taints}'
  kubectl taint node node-1 b- c=3:PreferNoSchedule
  kubectl taint node node-1 a:NoExecute- --dry-run=client -o jsonpath='{.spec.taints}'
  kubectl taint node node-1 x:NoSchedule- y-
  kubectl taint node -l kubernetes.io/hostname=node-1 a- c-; kubectl get node node-1 -o jsonpath='{.spec.taints}'
  kubectl create -f pods.yaml; kubectl patch pod done --subresource=status -p '{"status":{"phase":"Succeeded"}}'
  kubectl cordon paper --as=system:kube-scheduler
  kubectl cordon -l made=paper --dry-run=server
  kubectl drain paper
  kubectl drain paper --delete-emptydir-data
  kubectl drain paper --pod-selector=pod=mirror
  kubectl drain paper --pod-selector=pod=scratch --force --delete-emptydir-data --dry-run=server
  kubectl drain paper --pod-selector=pod=done --dry-run=client
  kubectl drain paper --pod-selector=pod=done --as=system:kube-scheduler
  kubectl drain paper --pod-selector=pod=done
  kubectl drain paper --pod-selector=pod=scratch --force --delete-emptydir-data --grace-period=7 --timeout=2s; kubectl get pod scratch -o jsonpath='{.metadata.deletionGracePeriodSeconds}'
  kubectl delete pod scratch --grace-period=0 --wait=false; kubectl get pod scratch -o jsonpath='{.metadata.deletionGracePeriodSeconds}'
  kubectl delete pod scratch --force
  kubectl delete cm json-1 --dry-run=server; kubectl get cm json-1 -o name
  echo y | kubectl delete cm json-1 json-2 -i
  kubectl delete cm -A --field-selector metadata.name=far
  kubectl delete clusterrolebinding b nope
  kubectl create deploy parent --image=nginx --replicas=0 --record=false 2>&1 | head -1
  kubectl create deploy parent --image=nginx --replicas=0
  kubectl delete deploy parent --cascade=orphan; kubectl get rs -l app=parent -o jsonpath='{.items[*].kind} {..ownerReferences}'
