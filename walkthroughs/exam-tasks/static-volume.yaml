title: Create a volume and a claim, and use them
items: [cka/claims, ckad/volumes]
lesson: persistent-volumes
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  size: [1Gi, 2Gi, 5Gi]
start: |
  kubectl create namespace <namespace>
text: |
  1. Create the PersistentVolume `<app>-data`: `<size>`, `ReadWriteOnce`, the class `manual`, and the host path `/srv/<app>`. It is
     kept when its claim is deleted.
  2. Create the claim `<app>-data` in the namespace `<namespace>`, and let it bind to this volume.
  3. Create the Deployment `<app>` there, with one pod of `nginx:1.27` that mounts the claim at `/data`.
goals:
  - title: The volume has these settings
    points: 2
    object: pv/<app>-data
    has:
      spec:
        capacity: { storage: <size> }
        accessModes: [ReadWriteOnce]
        storageClassName: manual
        hostPath: { path: /srv/<app> }
        persistentVolumeReclaimPolicy: Retain
    where: size(object.spec.accessModes) == 1
    wanted: only the access mode ReadWriteOnce
  - title: The claim is bound to it
    points: 1
    object: pvc/<app>-data
    namespace: <namespace>
    has: { spec: { volumeName: <app>-data }, status: { phase: Bound } }
  - title: The pod runs with the claim
    points: 2
    all:
      - containerOf: deployment/<app>
        namespace: <namespace>
        image: nginx:1.27
        mounts: { persistentVolumeClaim: { claimName: <app>-data } }
        at: /data
      - { object: deployment/<app>, namespace: <namespace>, has: { status: { replicas: 1, updatedReplicas: 1, readyReplicas: 1 } } }
solution: |
  kubectl apply -f - <<'END'
  apiVersion: v1
  kind: PersistentVolume
  metadata: { name: <app>-data }
  spec:
    capacity: { storage: <size> }
    accessModes: [ReadWriteOnce]
    storageClassName: manual
    hostPath: { path: /srv/<app> }
  END
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: { name: <app>-data }
  spec: { storageClassName: manual, accessModes: [ReadWriteOnce], resources: { requests: { storage: <size> } } }
  END
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <app> }
  spec:
    replicas: 1
    selector: { matchLabels: { app: <app> } }
    template:
      metadata: { labels: { app: <app> } }
      spec:
        containers:
          - name: web
            image: nginx:1.27
            volumeMounts: [{ name: data, mountPath: /data }]
        volumes: [{ name: data, persistentVolumeClaim: { claimName: <app>-data } }]
  END
explanation: |
  A claim binds to a volume of the same class, with its access mode and at least its size. The class need not exist as an object.
