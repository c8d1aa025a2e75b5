title: Admit certain pods of another namespace
items: [cka/network-policies, ckad/network-policies]
lesson: network-policy
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  second: namespace
  third: namespace
  app: app
  other: app
  extra: app
  port: 8000..8999
start: |
  kubectl create namespace <namespace>
  kubectl create namespace <second>
  kubectl create namespace <third>
  kubectl -n <namespace> create deployment <app> --image=hashicorp/http-echo:1.0 -- /http-echo -listen=:<port> -text=ok
  kubectl -n <namespace> expose deployment <app> --port=80 --target-port=<port>
  for namespace in <namespace> <second> <third>; do kubectl -n $namespace create deployment <other> --image=nginx:1.27; done
  kubectl -n <second> create deployment <extra> --image=nginx:1.27
text: |
  Create the NetworkPolicy `<app>` in the namespace `<namespace>`, for the pods behind the Service `<app>`.

  - Pods with the label `app=<other>` in the namespace `<second>` can use the Service.
  - No other pod can reach these pods, and no other port is open.

  Traffic to the other pods of `<namespace>` must stay as it is.
goals:
  - title: Only these pods reach the Service
    points: 4
    all:
      - { object: networkpolicy/<app>, namespace: <namespace> }
      - { reach: service/<app>, namespace: <namespace>, port: 80, from: { object: pods, labels: app=<other>, namespace: <second> } }
      - not: { reach: service/<app>, namespace: <namespace>, port: 80, from: { object: pods, labels: app=<extra>, namespace: <second> } }
      - not: { reach: service/<app>, namespace: <namespace>, port: 80, from: { object: pods, labels: app=<other>, namespace: <third> } }
      - not:
          reach: service/<app>
          namespace: <namespace>
          port: 80
          from: { object: pods, labels: app=<other>, namespace: <namespace> }
      - object: networkpolicies
        namespace: <namespace>
        where: >-
          object.spec.ingress.exists(rule, rule.from.exists(peer,
          !has(peer.podSelector.matchLabels) && peer.podSelector.matchExpressions.all(e, e.operator == 'NotIn') ||
          !has(peer.namespaceSelector.matchLabels) && peer.namespaceSelector.matchExpressions.all(e, e.operator == 'NotIn')))
        count: 0
        wanted: selectors that name what is allowed, because NotIn also matches new pods and namespaces
  - title: Only the port of the pods is open
    points: 1
    object: networkpolicy/<app>
    namespace: <namespace>
    where: >-
      object.spec.ingress.all(rule, size(rule.ports) > 0 && rule.ports.all(p, p.port == <port> && p.protocol == 'TCP' &&
      p.?endPort.orValue(<port>) == <port>))
    wanted: ingress rules that each name only TCP port <port>, on which the pods listen
  - title: The other pods are still open
    points: 0
    all:
      - reach: pods
        labels: app=<other>
        namespace: <namespace>
        port: 80
        from: { object: pods, labels: app=<other>, namespace: <third> }
      - reach: pods
        labels: app=<other>
        namespace: <namespace>
        port: 80
        from: { object: pods, labels: app=<app>, namespace: <namespace> }
solution: |
  # The Service shows the selector and the port of its pods.
  kubectl -n <namespace> describe service <app>
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: <app> }
  spec:
    podSelector: { matchLabels: { app: <app> } }
    ingress:
      - from:
          - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: <second> } }
            podSelector: { matchLabels: { app: <other> } }
        ports: [{ port: <port> }]
  END
explanation: |
  Two selectors in one item must both match; two items would each be enough. A policy names the port of the pod, not that of the Service.
earlier:
  0.7.0:
    goals[0].all[5]: null
