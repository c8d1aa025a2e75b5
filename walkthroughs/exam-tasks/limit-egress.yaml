title: Restrict where an application may connect
items: [ckad/network-policies, cka/network-policies]
lesson: network-policy
minutes: 7
cluster: { kubernetes: latest }
values:
  namespace: namespace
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
text: |
  Create the NetworkPolicy `<app>-egress` in the namespace `<namespace>`.

  The pods of the Deployment `<app>` may open connections only to the pods of `<other>` on TCP port `80`, and to the cluster's DNS.
  `wget http://<other>` must work in them. Other pods must not be restricted.
goals:
  - title: <app> reaches <other> by name, and not <extra>
    points: 4
    all:
      - object: networkpolicy/<app>-egress
        namespace: <namespace>
      - run: kubectl -n <namespace> exec deployment/<app> -- wget -qO- -T 3 <other>
      - not: { reach: service/<extra>, namespace: <namespace>, port: 80, from: { object: pods, labels: app=<app>, namespace: <namespace> } }
  - title: Other pods are not restricted
    points: 0
    all:
      - { reach: service/<extra>, namespace: <namespace>, port: 80, from: { object: pods, labels: app=<other>, namespace: <namespace> } }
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
