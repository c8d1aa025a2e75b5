title: Keep replicas on different nodes
items: [cka/scheduling]
lesson: affinity
minutes: 7
values:
  namespace: namespace
  app: app
  node: [node-1, node-2]
  peer: [node-1, node-2]
  disk: [ssd, nvme]
cluster: { kubernetes: "1.37", preset: kubeadm, workers: 3 }
start: |
  kubectl create namespace <namespace>
  kubectl label node node-3 <node> disk=<disk>
  kubectl label node <peer> disk=hdd
text: |
  Create the Deployment `<app>` in the namespace `<namespace>`, with 3 replicas of `nginx:1.27` and the pod label `app=<app>`.

  1. Its pods must run only on nodes whose label `disk` is `ssd` or `nvme`.
  2. Use pod anti-affinity, so that two of its pods never share a node.
  3. One pod finds no node. Write its name to `/opt/answers/pending.txt`.
goals:
  - title: The pods accept both kinds of disk, and no other
    points: 2
    all:
      - object: deployment/<app>
        namespace: <namespace>
        where: >-
          object.spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms.all(t,
          t.matchExpressions.exists(e, e.key == 'disk' && e.operator == 'In' && e.values.all(v, v in ['ssd', 'nvme']))) && ['ssd',
          'nvme'].all(v,
          object.spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms.exists(t,
          t.matchExpressions.all(e, e.key != 'disk' || e.operator != 'In' || v in e.values)))
        wanted: a required node affinity that accepts exactly the values ssd and nvme of the label disk
      - { object: pods, namespace: <namespace>, has: { spec: { nodeName: <peer> } }, count: 0 }
  - title: Two pods run, on different nodes
    points: 2
    all:
      - { containerOf: deployment/<app>, namespace: <namespace>, image: nginx:1.27 }
      - { object: deployment/<app>, namespace: <namespace>, has: { spec: { template: { metadata: { labels: { app: <app> } } } } } }
      - object: deployment/<app>
        namespace: <namespace>
        has:
          spec:
            template:
              spec:
                affinity:
                  podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname }] }
      - { object: deployment/<app>, namespace: <namespace>, has: { status: { replicas: 3, readyReplicas: 2 } } }
  - title: The file names the pending pod
    points: 1
    file: /opt/answers/pending.txt
    sameAs: kubectl -n <namespace> get pods --field-selector status.phase=Pending -o custom-columns=:metadata.name
    ignore: ^pod/
solution: |
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <app> }
  spec:
    replicas: 3
    selector: { matchLabels: { app: <app> } }
    template:
      metadata: { labels: { app: <app> } }
      spec:
        containers: [{ name: web, image: nginx:1.27 }]
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms:
                - matchExpressions: [{ key: disk, operator: In, values: [ssd, nvme] }]
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: <app> } } }
  END
  sleep 20
  kubectl -n <namespace> get pods --field-selector status.phase=Pending -o custom-columns=:metadata.name > /opt/answers/pending.txt
explanation: |
  A required rule leaves a pod pending when no node meets it. A preferred rule would have placed the third pod anyway.
