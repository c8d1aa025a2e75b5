title: Restrict where an application may connect
items: [ckad/network-policies, cka/network-policies]
lesson: network-policy
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  second: namespace
  app: app
  other: app
  extra: app
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create deployment <app> --image=busybox:1.36 -- sleep 86400
  for name in <other> <extra>; do
    kubectl -n <namespace> create deployment $name --image=nginx:1.27
    kubectl -n <namespace> expose deployment $name --port=80
  done
  kubectl create namespace <second>
  kubectl -n <second> create deployment <other> --image=nginx:1.27
  kubectl -n <second> create deployment resolver --image=hashicorp/http-echo:1.0 -- /http-echo -listen=:53 -text=ok
text: |
  Create the NetworkPolicy `<app>-egress` in the namespace `<namespace>`.

  The pods of the Deployment `<app>` may open connections only to the pods of `<other>` in this namespace on TCP port `80`, and to
  the cluster's DNS in `kube-system` on port `53`.
  `wget http://<other>` must work in them. Other pods must not be restricted.
goals:
  - title: <app> reaches <other> by name, and not <extra>
    points: 3
    all:
      - { object: networkpolicy/<app>-egress, namespace: <namespace> }
      - { request: http://<other>, from: deployment/<app>, namespace: <namespace> }
      - not:
          reach: service/<extra>
          namespace: <namespace>
          port: 80
          from: { object: pods, labels: app=<app>, namespace: <namespace> }
  - title: No other port or destination is open
    points: 1
    all:
      - object: networkpolicy/<app>-egress
        namespace: <namespace>
        where: >-
          object.spec.egress.all(rule, size(rule.ports) > 0 && rule.ports.all(p, !has(p.endPort) && (string(p.port) in ['53', 'dns',
          'dns-tcp'] || p.port == 80 && p.protocol == 'TCP')))
        wanted: egress rules that each name their ports, and only TCP port 80 or port 53
      - object: networkpolicy/<app>-egress
        namespace: <namespace>
        where: object.spec.egress.all(rule, size(rule.to) > 0)
        wanted: a destination under "to" in each egress rule, also in that for DNS
      - object: networkpolicy/<app>-egress
        namespace: <namespace>
        where: object.spec.egress.all(rule, rule.ports.all(p, p.port == 80) || rule.ports.all(p, p.port != 80))
        wanted: separate rules for <other> and for DNS, because each port of a rule applies to each of its destinations
      - not:
          reach: pods
          labels: app=<other>
          namespace: <second>
          port: 80
          from: { object: pods, labels: app=<app>, namespace: <namespace> }
      - not:
          reach: pods
          labels: app=resolver
          namespace: <second>
          port: 53
          from: { object: pods, labels: app=<app>, namespace: <namespace> }
      - object: networkpolicy/<app>-egress
        namespace: <namespace>
        where: "!('Ingress' in object.spec.policyTypes) || object.spec.ingress.exists(rule, size(rule) == 0)"
        wanted: only Egress in policyTypes, so that other pods can still connect to <app>
      - object: networkpolicies
        namespace: <namespace>
        where: >-
          object.spec.egress.exists(rule, rule.to.exists(peer,
          !has(peer.podSelector.matchLabels) && peer.podSelector.matchExpressions.all(e, e.operator == 'NotIn') ||
          !has(peer.namespaceSelector.matchLabels) && peer.namespaceSelector.matchExpressions.all(e, e.operator == 'NotIn')))
        count: 0
        wanted: selectors that name what is allowed, because NotIn also matches new pods and namespaces
  - title: Other pods are not restricted
    points: 0
    reach: service/<extra>
    namespace: <namespace>
    port: 80
    from: { object: pods, labels: app=<other>, namespace: <namespace> }
solution: |
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: <app>-egress }
  spec:
    podSelector: { matchLabels: { app: <app> } }
    policyTypes: [Egress]
    egress:
      - to: [{ podSelector: { matchLabels: { app: <other> } } }]
        ports: [{ port: 80 }]
      - to:
          - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
            podSelector: { matchLabels: { k8s-app: kube-dns } }
        ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
  END
explanation: |
  An egress policy also blocks DNS, unless it allows port 53. Without that rule, addresses work and names do not.
earlier:
  0.7.0:
    goals[1].all[6]: null
