title: Enlarge a volume, and protect it from deletion
items: [cka/volume-settings, cka/claims]
lesson: persistent-volumes
minutes: 6
values:
  namespace: namespace
  app: app
  colour: colour
  token: token
  size: [3Gi, 4Gi, 6Gi]
cluster: { kubernetes: "1.37", preset: managed, workers: 2 }
start: |
  kubectl create namespace <namespace>
  kubectl apply -f - <<'END'
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: { name: <colour> }
  provisioner: disk.csi.cloud.lab
  volumeBindingMode: WaitForFirstConsumer
  END
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: { name: <app> }
  spec: { storageClassName: <colour>, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
  END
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
        containers: [{ name: web, image: nginx:1.27, volumeMounts: [{ name: data, mountPath: /data }] }]
        volumes: [{ name: data, persistentVolumeClaim: { claimName: <app> } }]
  END
  kubectl -n <namespace> rollout status deployment/<app>
  kubectl -n <namespace> exec deployment/<app> -- sh -c 'echo <token> > /data/records'
text: |
  The Deployment `<app>` in the namespace `<namespace>` has a claim that is too small.

  1. Enlarge the claim to `<size>`, without losing its data. The storage driver can do that.
  2. Make sure that its volume is kept if the claim is ever deleted.
  3. Write the name of the volume to `/opt/answers/volume.txt`.
goals:
  - title: The claim has grown
    points: 3
    object: pvc/<app>
    namespace: <namespace>
    has: { status: { capacity: { storage: <size> } } }
  - title: The volume is retained
    points: 1
    object: pv
    has: { spec: { claimRef: { name: <app> }, persistentVolumeReclaimPolicy: Retain } }
  - title: The file names the volume
    points: 1
    file: /opt/answers/volume.txt
    sameAs: kubectl -n <namespace> get pvc <app> -o jsonpath='{.spec.volumeName}'
    ignore: ^persistentvolume/
  - title: The data is still there
    points: 0
    run: kubectl -n <namespace> exec deployment/<app> -- cat /data/records
    is: <token>
    about: the file /data/records in the pod
solution: |
  # The class of the claim does not allow expansion yet.
  kubectl -n <namespace> get pvc,storageclasses
  kubectl edit storageclass <colour> <<'DIFF'
   kind: StorageClass
  +allowVolumeExpansion: true
  DIFF
  kubectl -n <namespace> edit pvc <app> <<'DIFF'
   requests:
  -  storage: 1Gi
  +  storage: <size>
  DIFF
  kubectl -n <namespace> get pvc <app> -o jsonpath='{.spec.volumeName}' > /opt/answers/volume.txt
  kubectl edit pv $(cat /opt/answers/volume.txt) <<'DIFF'
  -persistentVolumeReclaimPolicy: Delete
  +persistentVolumeReclaimPolicy: Retain
  DIFF
explanation: |
  A claim can grow only if its class allows that. The reclaim policy of a class counts only for new volumes, so change it on the volume.
