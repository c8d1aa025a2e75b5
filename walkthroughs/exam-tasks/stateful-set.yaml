title: Run a StatefulSet with stable names and disks
items: [ckad/workloads, cka/self-healing]
lesson: statefulsets
minutes: 8
values:
  namespace: namespace
  app: app
  size: [1Gi, 2Gi, 3Gi]
  count: 2..3
cluster: { kubernetes: "1.37", preset: managed, workers: 2 }
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> run client --image=busybox:1.36 -- sleep 86400
text: |
  In the namespace `<namespace>`:

  1. Create the StatefulSet `<app>` with `<count>` replicas of `nginx:1.27`.
  2. Each pod gets a claim of its own from the template `data`: `<size>` of the default StorageClass, mounted at `/data`.
  3. Each pod must answer on port 80 under a name such as `<app>-0.<app>-peers`. You can test that from the Pod `client`.
goals:
  - title: The StatefulSet is ready
    points: 1
    object: statefulset/<app>
    namespace: <namespace>
    has: { spec: { template: { spec: { containers: [{ image: nginx:1.27 }] } } }, status: { readyReplicas: <count> } }
  - title: Each pod has its disk
    points: 2
    all:
      - object: pvc/data-<app>-1
        namespace: <namespace>
        has: { spec: { resources: { requests: { storage: <size> } } }, status: { phase: Bound } }
      - object: statefulset/<app>
        namespace: <namespace>
        has: { spec: { template: { spec: { containers: [{ volumeMounts: [{ name: data, mountPath: /data }] }] } } } }
      - run: kubectl -n <namespace> get pvc data-<app>-1 -o jsonpath='{.spec.storageClassName}'
        about: the StorageClass of the claims
        sameAs: kubectl get storageclasses | awk '/\(default\)/ { print $1 }'
  - title: A pod answers under its own name
    points: 2
    all:
      - { object: statefulset/<app>, namespace: <namespace>, has: { spec: { serviceName: <app>-peers } } }
      - { object: service/<app>-peers, namespace: <namespace>, has: { spec: { clusterIP: None } } }
      - { request: http://<app>-1.<app>-peers, from: pod/client, namespace: <namespace> }
solution: |
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: v1
  kind: Service
  metadata: { name: <app>-peers }
  spec: { clusterIP: None, selector: { app: <app> }, ports: [{ port: 80 }] }
  END
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: apps/v1
  kind: StatefulSet
  metadata: { name: <app> }
  spec:
    serviceName: <app>-peers
    replicas: <count>
    selector: { matchLabels: { app: <app> } }
    template:
      metadata: { labels: { app: <app> } }
      spec:
        containers:
          - name: web
            image: nginx:1.27
            volumeMounts: [{ name: data, mountPath: /data }]
    volumeClaimTemplates:
      - metadata: { name: data }
        spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: <size> } } }
  END
explanation: |
  The names of the pods resolve only if `serviceName` names a headless Service that selects them.
