title: Let only one application reach a database
items: [cka/network-policies, ckad/network-policies]
lesson: network-policy
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  second: namespace
  app: app
  other: app
  extra: app
start: |
  kubectl create namespace <namespace>
  kubectl create namespace <second>
  kubectl -n <namespace> create deployment <app> --image=redis:7
  kubectl -n <namespace> create deployment <other> --image=nginx:1.27
  kubectl -n <namespace> create deployment <extra> --image=nginx:1.27
  kubectl -n <second> create deployment <other> --image=nginx:1.27
text: |
  In the namespace `<namespace>`:

  1. Create the NetworkPolicy `deny-all`. It blocks all incoming traffic to all pods of the namespace, and no outgoing traffic.
  2. Create the NetworkPolicy `<app>-access`. The pods of the Deployment `<other>` of this namespace may reach those of `<app>` on
     TCP port `6379`. Allow nothing else.
goals:
  - title: Incoming traffic is blocked, and outgoing traffic is not
    points: 2
    all:
      - object: networkpolicy/deny-all
        namespace: <namespace>
        has: { spec: { podSelector: { matchLabels: null, matchExpressions: null }, policyTypes: [Ingress], ingress: null } }
      - not:
          reach: pods
          labels: app=<extra>
          namespace: <namespace>
          port: 80
          from: { object: pods, labels: app=<other>, namespace: <namespace> }
      - reach: pods
        labels: app=<other>
        namespace: <second>
        port: 80
        from: { object: pods, labels: app=<extra>, namespace: <namespace> }
      - reach: pods
        labels: app=<other>
        namespace: <second>
        port: 80
        from: { object: pods, labels: app=<app>, namespace: <namespace> }
  - title: Only <other> reaches the database
    points: 3
    all:
      - object: networkpolicy/<app>-access
        namespace: <namespace>
        where: >-
          object.spec.ingress.all(rule, size(rule.ports) > 0 && rule.ports.all(p, p.port == 6379 && p.protocol == 'TCP' &&
          p.?endPort.orValue(6379) == 6379))
        wanted: ingress rules that each name only TCP port 6379
      - reach: pods
        labels: app=<app>
        namespace: <namespace>
        port: 6379
        from: { object: pods, labels: app=<other>, namespace: <namespace> }
      - not:
          reach: pods
          labels: app=<app>
          namespace: <namespace>
          port: 6379
          from: { object: pods, labels: app=<extra>, namespace: <namespace> }
      - not:
          reach: pods
          labels: app=<app>
          namespace: <namespace>
          port: 6379
          from: { object: pods, labels: app=<other>, namespace: <second> }
      - { object: networkpolicy/<app>-access, namespace: <namespace>, has: { spec: { podSelector: { matchLabels: { app: <app> } } } } }
      - object: networkpolicies
        namespace: <namespace>
        where: >-
          object.spec.ingress.exists(rule, rule.from.exists(peer,
          !has(peer.podSelector.matchLabels) && peer.podSelector.matchExpressions.all(e, e.operator == 'NotIn') ||
          !has(peer.namespaceSelector.matchLabels) && peer.namespaceSelector.matchExpressions.all(e, e.operator == 'NotIn')))
        count: 0
        wanted: selectors that name what is allowed, because NotIn also matches new pods and namespaces
solution: |
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: deny-all }
  spec: { podSelector: {}, policyTypes: [Ingress] }
  END
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: <app>-access }
  spec:
    podSelector: { matchLabels: { app: <app> } }
    ingress:
      - from: [{ podSelector: { matchLabels: { app: <other> } } }]
        ports: [{ port: 6379 }]
  END
explanation: |
  Policies add up: one selects all pods and allows nothing, and another allows one connection. A pod selector alone means the
  policy's own namespace.
earlier:
  0.7.0:
    goals[1].all[5]: null
