title: Empty a node without breaking a disruption budget
items: [cka/lifecycle]
lesson: node-failure
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  other: app
  extra: app
  node: [node-1, node-2]
  peer: [node-1, node-2]
start: |
  kubectl create namespace <namespace>
  kubectl cordon <peer>
  kubectl -n <namespace> create deployment <app> --image=nginx:1.27 --replicas=2
  kubectl -n <namespace> create pdb <app> --selector=app=<app> --min-available=2
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <other>, labels: { app: <other> } }
  spec:
    replicas: 1
    selector: { matchLabels: { app: <other> } }
    template:
      metadata: { labels: { app: <other> } }
      spec:
        containers: [{ name: web, image: nginx:1.27, volumeMounts: [{ name: cache, mountPath: /cache }] }]
        volumes: [{ name: cache, emptyDir: {} }]
  END
  kubectl -n <namespace> run <extra> --image=nginx:1.27
  sleep 20
  kubectl uncordon <peer>
text: |
  The node `<node>` needs maintenance.

  1. One pod on it has no controller, and will be lost. Write its name to `/opt/answers/lost.txt`.
  2. Evict all pods except those of DaemonSets, and keep new pods away from the node.

  The Deployment `<app>` in the namespace `<namespace>` must end with at least 2 ready pods. You may scale it, but do not change or delete its
  PodDisruptionBudget.
goals:
  - title: The file names the pod
    points: 1
    file: /opt/answers/lost.txt
    is: <extra>
    ignore: ^(pod|<namespace>)/
  - title: The node is empty and unschedulable, and the application runs
    points: 4
    all:
      - { object: node/<node>, has: { spec: { unschedulable: true } } }
      - object: pods
        namespace: "*"
        has: { spec: { nodeName: <node> } }
        where: "!object.metadata.?ownerReferences.orValue([]).exists(owner, owner.kind == 'DaemonSet')"
        count: 0
        wanted: only pods of DaemonSets on <node>
      - object: deployment/<app>
        namespace: <namespace>
        where: object.status.readyReplicas >= 2
        wanted: at least 2 ready pods
      - object: deployment/<other>
        namespace: <namespace>
        where: object.status.readyReplicas >= 1
        wanted: a ready pod on another node
  - title: The budget is unchanged
    points: 0
    unchanged: pdb/<app>
    namespace: <namespace>
    only: [uid, spec]
solution: |
  # A dry run names the pod without a controller, and the pod with local data.
  kubectl drain <node> --ignore-daemonsets --dry-run=client || true
  echo <extra> > /opt/answers/lost.txt
  # The budget allows no eviction until a third pod is ready.
  kubectl -n <namespace> scale deployment <app> --replicas=3
  kubectl drain <node> --ignore-daemonsets --delete-emptydir-data --force
explanation: |
  A drain evicts pods, and an eviction respects budgets. `--force` is for pods without a controller; it does not override a budget.
