title: Repair the API access of an application
items: [ckad/service-accounts, cka/rbac]
lesson: rbac
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create serviceaccount <app>
  kubectl -n <namespace> create role pod-reader --verb=get,list --resource=pods
  kubectl -n <namespace> create rolebinding pod-reader --role=pod-reader --serviceaccount=default:<app>
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <app>, labels: { app: <app> } }
  spec:
    replicas: 1
    selector: { matchLabels: { app: <app> } }
    template:
      metadata: { labels: { app: <app> } }
      spec:
        containers:
          - name: main
            image: alpine/kubectl:1.37.1
            command: [sh, -c, "while true; do kubectl get pods -o name; sleep 10; done"]
  END
text: |
  The Deployment `<app>` in the namespace `<namespace>` lists the pods of its namespace, and logs only errors.

  Make it work with the existing ServiceAccount `<app>`, which may only `get` and `list` pods in `<namespace>`.
  The ServiceAccount `default` must get no rights.
goals:
  - title: The Deployment uses the ServiceAccount
    points: 1
    object: deployment/<app>
    namespace: <namespace>
    has: { spec: { template: { spec: { serviceAccountName: <app> } } } }
  - title: The application lists the pods, and may do nothing else
    points: 3
    all:
      - { can: list, resource: pods, namespace: <namespace>, as: system:serviceaccount:<namespace>:<app> }
      - { mayOnly: [get, list], resources: [pods], namespace: <namespace>, as: system:serviceaccount:<namespace>:<app> }
      - { logs: pods, labels: app=<app>, namespace: <namespace>, contains: pod/<app>- }
  - title: The ServiceAccount default has no rights
    points: 0
    mayOnly: []
    namespace: <namespace>
    as: system:serviceaccount:<namespace>:default
solution: |
  # The error names the ServiceAccount default.
  kubectl -n <namespace> logs deployment/<app>
  kubectl -n <namespace> set serviceaccount deployment/<app> <app>
  # The binding names a ServiceAccount of another namespace.
  kubectl -n <namespace> describe rolebinding pod-reader
  kubectl -n <namespace> edit rolebinding pod-reader <<'DIFF'
  -namespace: default
  +namespace: <namespace>
  DIFF
explanation: |
  The error in the log names the identity that the pod used. A subject of the kind ServiceAccount also has a namespace, and that
  must be right.
