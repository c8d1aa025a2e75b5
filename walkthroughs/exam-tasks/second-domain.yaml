title: Let CoreDNS answer for more names
items: [cka/coredns]
lesson: coredns
minutes: 8
cluster: { kubernetes: "1.37" }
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
    lacks: [<colour>.internal, corp.example]
  - title: Services resolve in the second domain
    points: 2
    all:
      - run: kubectl -n <namespace> exec client -- nslookup kubernetes.default.svc.<colour>.internal
        about: the lookup of kubernetes.default.svc.<colour>.internal in the Pod client
        matches: 'Address: 10\.96\.0\.1$'
        wanted: the address 10.96.0.1
      - run: kubectl -n <namespace> exec client -- nslookup kube-dns.kube-system.svc.<colour>.internal
        about: the lookup of kube-dns.kube-system.svc.<colour>.internal in the Pod client
        matches: 'Address: 10\.96\.0\.10$'
        wanted: the address 10.96.0.10
  - title: The extra name resolves
    points: 2
    run: kubectl -n <namespace> exec client -- nslookup <app>.corp.example
    about: the lookup of <app>.corp.example in the Pod client
    matches: 'Address: 192\.0\.2\.<host>$'
    wanted: the address 192.0.2.<host>
  - title: The first domain still works
    points: 0
    run: kubectl -n <namespace> exec client -- nslookup kubernetes.default.svc.cluster.local
    about: the lookup of kubernetes.default.svc.cluster.local in the Pod client
    matches: 'Address: 10\.96\.0\.1$'
    wanted: the address 10.96.0.1
settle: 180s
solution: |
  kubectl -n kube-system get configmap coredns -o yaml > /opt/answers/coredns.yaml
  kubectl -n kube-system edit configmap coredns <<'DIFF'
  +hosts {
  +   192.0.2.<host> <app>.corp.example
  +   fallthrough
  +}
   ready
  -kubernetes cluster.local in-addr.arpa ip6.arpa {
  +kubernetes cluster.local <colour>.internal in-addr.arpa ip6.arpa {
  DIFF
  # CoreDNS would also reload the file by itself, within two minutes.
  kubectl -n kube-system rollout restart deployment/coredns
explanation: |
  The plugin `kubernetes` takes several zones. The plugin `hosts` needs `fallthrough`, or it answers for every other name, too.
