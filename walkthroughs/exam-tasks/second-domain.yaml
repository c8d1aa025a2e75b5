title: Let CoreDNS answer for more names
items: [cka/coredns]
lesson: dns
minutes: 8
cluster: { kubernetes: latest }
values:
  namespace: namespace
  app: app
  colour: colour
  host: 10..99
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> run client --image=busybox:1.36 -- sleep 86400
text: |
  1. Save the ConfigMap of CoreDNS as YAML in `/opt/answers/coredns.yaml`, before you change it.
  2. Every Service must also resolve as `SERVICE.NAMESPACE.svc.<colour>.internal`. The names below `cluster.local` must keep working.
  3. The name `<app>.corp.example` must resolve to `192.0.2.<host>` in all pods.

  You can test this from the Pod `client` in the namespace `<namespace>`.
goals:
  - title: The backup has the earlier Corefile
    points: 1
    file: /opt/answers/coredns.yaml
    contains: ["kind: ConfigMap", Corefile, cluster.local]
    lacks: <colour>.internal
  - title: Services resolve in the second domain
    points: 2
    run: kubectl -n <namespace> exec client -- nslookup kubernetes.default.svc.<colour>.internal
    matches: 10\.96\.0\.1$
  - title: The extra name resolves
    points: 2
    run: kubectl -n <namespace> exec client -- nslookup <app>.corp.example
    contains: 192.0.2.<host>
  - title: The first domain still works
    points: 0
    run: kubectl -n <namespace> exec client -- nslookup kubernetes.default.svc.cluster.local
    matches: 10\.96\.0\.1$
solution: |
  kubectl -n kube-system get configmap coredns -o yaml > /opt/answers/coredns.yaml
  sed -e 's/kubernetes cluster.local/& <colour>.internal/' \
    -e 's/^\( *\)ready$/&\n\1hosts {\n\1  192.0.2.<host> <app>.corp.example\n\1  fallthrough\n\1}/' /opt/answers/coredns.yaml | kubectl replace -f -
  kubectl -n kube-system rollout restart deployment/coredns
explanation: |
  The plugin `kubernetes` takes several zones. The plugin `hosts` needs `fallthrough`, or it answers for every other name, too.
