title: Turn a single pod into a Deployment
items: [ckad/workloads, cka/self-healing]
lesson: requests-and-limits
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  word: token
  replicas: 2..4
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: v1
  kind: Pod
  metadata: { name: <app>, labels: { app: <app> } }
  spec:
    containers:
      - name: web
        image: nginx:1.27
        env: [{ name: REGION, value: <word> }]
        resources: { requests: { cpu: 50m } }
  END
  kubectl -n <namespace> expose pod <app> --port=80
text: |
  The Pod `<app>` in the namespace `<namespace>` does not come back when it is deleted.

  1. Replace it with the Deployment `<app>`, which runs `<replicas>` pods with the same labels and the same container.
  2. Delete the single Pod.

  The Service `<app>` must lead to the new pods without a change.
goals:
  - title: The Deployment runs the same container
    points: 3
    all:
      - object: deployment/<app>
        namespace: <namespace>
        has:
          spec:
            template:
              spec:
                containers:
                  - { name: web, image: nginx:1.27, env: [{ name: REGION, value: <word> }], resources: { requests: { cpu: 50m } } }
      - object: deployment/<app>
        namespace: <namespace>
        has: { status: { replicas: <replicas>, updatedReplicas: <replicas>, readyReplicas: <replicas> } }
  - title: The Pod is gone, and the Service answers
    points: 2
    all:
      - { object: pod/<app>, namespace: <namespace>, count: 0 }
      - { reach: service/<app>, namespace: <namespace>, port: 80, from: { object: node/node-1 } }
  - title: The Service is unchanged
    points: 0
    unchanged: service/<app>
    namespace: <namespace>
solution: |
  # Copy the labels and the container from the pod.
  kubectl -n <namespace> get pod <app> -o yaml
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <app> }
  spec:
    replicas: <replicas>
    selector: { matchLabels: { app: <app> } }
    template:
      metadata: { labels: { app: <app> } }
      spec:
        containers:
          - name: web
            image: nginx:1.27
            env: [{ name: REGION, value: <word> }]
            resources: { requests: { cpu: 50m } }
  END
  kubectl -n <namespace> delete pod <app>
explanation: |
  The metadata and the spec of a pod become the template of a Deployment. Its ReplicaSet replaces each pod that is lost.
