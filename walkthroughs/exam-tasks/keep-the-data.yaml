title: Give a Deployment a volume that outlasts its pods
items: [ckad/volumes, cka/storage-classes]
lesson: volumes
minutes: 6
values:
  namespace: namespace
  app: app
  size: [1Gi, 2Gi, 3Gi]
cluster: { kubernetes: "1.37", preset: managed, workers: 2 }
start: |
  kubectl create namespace <namespace>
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
        containers: [{ name: store, image: redis:7, volumeMounts: [{ name: data, mountPath: /data }] }]
        volumes: [{ name: data, emptyDir: {} }]
  END
text: |
  The Deployment `<app>` in the namespace `<namespace>` loses the files in `/data` with each new pod.

  1. Create the claim `<app>-data`: `<size>` of the StorageClass `zonal`. Only a single pod may use it at a time.
  2. Use it for `/data`. The present files need not be kept.
  3. At an update, the old pod must end before the new one is created.
goals:
  - title: The claim is bound, for one pod
    points: 2
    object: pvc/<app>-data
    namespace: <namespace>
    has:
      spec: { storageClassName: zonal, accessModes: [ReadWriteOncePod], resources: { requests: { storage: <size> } } }
      status: { phase: Bound }
  - title: The pod runs with it
    points: 2
    all:
      - containerOf: deployment/<app>
        namespace: <namespace>
        mounts: { persistentVolumeClaim: { claimName: <app>-data } }
        at: /data
        readOnly: false
      - { object: deployment/<app>, namespace: <namespace>, has: { status: { replicas: 1, updatedReplicas: 1, readyReplicas: 1 } } }
  - title: Updates end the old pod first
    points: 1
    object: deployment/<app>
    namespace: <namespace>
    has: { spec: { strategy: { type: Recreate } } }
solution: |
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: { name: <app>-data }
  spec: { storageClassName: zonal, accessModes: [ReadWriteOncePod], resources: { requests: { storage: <size> } } }
  END
  kubectl -n <namespace> edit deployment <app> <<'DIFF'
   strategy:
  -  rollingUpdate:
  -    maxSurge: 25%
  -    maxUnavailable: 25%
  -  type: RollingUpdate
  +  type: Recreate
  @@
   volumes:
  -- emptyDir: {}
  +- persistentVolumeClaim:
  +    claimName: <app>-data
  DIFF
explanation: |
  `ReadWriteOnce` limits a volume to one node, and `ReadWriteOncePod` to one pod. A rolling update would wait for the volume for ever.
