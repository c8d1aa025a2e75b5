title: Allow two connections without changing a policy
items: [ckad/network-policies, cka/repair-network]
lesson: network-policy
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  other: app
  extra: app
  colour: colour
  shade: colour
  word: token
start: |
  kubectl create namespace <namespace>
  for name in <app> <other> <extra>; do kubectl -n <namespace> run $name --image=nginx:1.27 --labels=app=$name; done
  kubectl -n <namespace> run store --image=nginx:1.27 --labels=app=store
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: default }
  spec: { podSelector: {}, policyTypes: [Ingress] }
  END
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: rule-1 }
  spec:
    podSelector: { matchLabels: { app: store } }
    ingress: [{ from: [{ podSelector: { matchLabels: { role: <shade> } } }] }]
  END
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: rule-2 }
  spec:
    podSelector: { matchLabels: { app: <other> } }
    ingress: [{ from: [{ podSelector: { matchLabels: { role: <colour> } } }] }]
  END
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: rule-3 }
  spec:
    podSelector: { matchLabels: { app: <app> } }
    ingress: [{ from: [{ podSelector: { matchExpressions: [{ key: access, operator: In, values: [<word>] }] } }] }]
  END
text: |
  In the namespace `<namespace>`, the Pod `<app>` must reach the Pod `<other>` on port 80, and the Pod `<extra>` must reach `<app>`.

  Allow these two connections and no other. Do not create, change or delete a NetworkPolicy.
goals:
  - title: <app> reaches <other>, and the other pods stay closed
    points: 2
    all:
      - { reach: pod/<other>, namespace: <namespace>, port: 80, from: { object: pod/<app>, namespace: <namespace> } }
      - not: { reach: pod/<extra>, namespace: <namespace>, port: 80, from: { object: pod/<app>, namespace: <namespace> } }
      - not: { reach: pod/store, namespace: <namespace>, port: 80, from: { object: pod/<app>, namespace: <namespace> } }
      - not: { reach: pod/<extra>, namespace: <namespace>, port: 80, from: { object: pod/<other>, namespace: <namespace> } }
      - not: { reach: pod/store, namespace: <namespace>, port: 80, from: { object: pod/<other>, namespace: <namespace> } }
      - not: { reach: pod/<other>, namespace: <namespace>, port: 80, from: { object: pod/<extra>, namespace: <namespace> } }
      - not: { reach: pod/store, namespace: <namespace>, port: 80, from: { object: pod/<extra>, namespace: <namespace> } }
      - not: { reach: pod/<other>, namespace: <namespace>, port: 80, from: { object: pod/store, namespace: <namespace> } }
      - not: { reach: pod/<extra>, namespace: <namespace>, port: 80, from: { object: pod/store, namespace: <namespace> } }
  - title: Only <extra> reaches <app>
    points: 2
    all:
      - { reach: pod/<app>, namespace: <namespace>, port: 80, from: { object: pod/<extra>, namespace: <namespace> } }
      - not: { reach: pod/<app>, namespace: <namespace>, port: 80, from: { object: pod/store, namespace: <namespace> } }
      - not: { reach: pod/<app>, namespace: <namespace>, port: 80, from: { object: pod/<other>, namespace: <namespace> } }
  - title: The policies are unchanged
    points: 0
    unchanged: networkpolicies
    namespace: <namespace>
solution: |
  # rule-2 and rule-3 name the labels that a client needs.
  kubectl -n <namespace> describe networkpolicies
  kubectl -n <namespace> label pod <app> role=<colour>
  kubectl -n <namespace> label pod <extra> access=<word>
explanation: |
  Policies select pods by their labels. A new label takes effect at once, without a restart.
