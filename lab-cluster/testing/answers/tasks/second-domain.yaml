right:
  - |
    kubectl -n kube-system get configmap coredns -o yaml > /opt/answers/coredns.yaml
    kubectl -n kube-system edit configmap coredns <<'DIFF'
    +corp.example:53 {
    +    hosts {
    +        192.0.2.<host> <app>.corp.example
    +    }
    +}
     .:53 {
    +    rewrite name suffix .svc.<colour>.internal. .svc.cluster.local. answer auto
    DIFF
