title: Get the data of a deleted claim back
items: [cka/claims]
lesson: persistent-volumes
minutes: 8
values:
  namespace: namespace
  app: app
  token: token
cluster: { kubernetes: "1.37", preset: managed, workers: 2 }
start: |
  kubectl create namespace <namespace>
  mkdir -p /opt/course
  kubectl apply -f - <<'END'
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: { name: kept }
  provisioner: disk.csi.cloud.lab
  volumeBindingMode: WaitForFirstConsumer
  reclaimPolicy: Retain
  END
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: { name: <app> }
  spec: { storageClassName: kept, accessModes: [ReadWriteOnce], resources: { requests: { storage: 2Gi } } }
  END
  cat > /opt/course/<app>.yaml <<'END'
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <app>, namespace: <namespace>, labels: { app: <app> } }
  spec:
    replicas: 1
    selector: { matchLabels: { app: <app> } }
    template:
      metadata: { labels: { app: <app> } }
      spec:
        containers: [{ name: web, image: nginx:1.27, volumeMounts: [{ name: data, mountPath: /data }] }]
        volumes: [{ name: data, persistentVolumeClaim: { claimName: <app> } }]
  END
  kubectl apply -f /opt/course/<app>.yaml
  kubectl -n <namespace> rollout status deployment/<app>
  kubectl -n <namespace> exec deployment/<app> -- sh -c 'echo <token> > /data/records'
  kubectl -n <namespace> delete deployment,pvc <app>
  sed -i 's/claimName: <app>/claimName: <app>-restored/' /opt/course/<app>.yaml
  kubectl get pv -o jsonpath='{.items[0].spec.csi.volumeHandle}' > /var/tmp/.disk
text: |
  The Deployment `<app>` in the namespace `<namespace>` was deleted by mistake, together with its claim. The volume still exists.

  1. Create the claim `<app>-restored`, and bind it to that volume.
  2. Deploy `/opt/course/<app>.yaml`. The application must find its file `/data/records` again.
goals:
  - title: The claim is bound to the old volume
    points: 2
    all:
      - { object: pvc/<app>-restored, namespace: <namespace>, has: { status: { phase: Bound } } }
      - run: |
          kubectl get pv "$(kubectl -n <namespace> get pvc <app>-restored -o jsonpath='{.spec.volumeName}')" -o jsonpath='{.spec.csi.volumeHandle}'
        about: the disk behind the claim, which must be that of the old volume
        sameAs: cat /var/tmp/.disk
  - title: The application has its data
    points: 3
    run: kubectl -n <namespace> exec deployment/<app> -- cat /data/records
    is: <token>
    about: the file /data/records in the pod
solution: |
  # The volume is Released, and still names the deleted claim.
  kubectl get pv
  volume=$(kubectl get pv -o jsonpath='{.items[0].metadata.name}')
  # Or delete the lines of claimRef with kubectl edit.
  kubectl patch pv $volume -p 'spec: { claimRef: null }'
  kubectl -n <namespace> apply -f - <<END
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: { name: <app>-restored }
  spec:
    volumeName: $volume
    storageClassName: kept
    accessModes: [ReadWriteOnce]
    resources: { requests: { storage: 2Gi } }
  END
  kubectl apply -f /opt/course/<app>.yaml
explanation: |
  A Released volume still names its old claim, and binds to no other until `claimRef` is removed. Without that, a claim of this
  class would get a new, empty volume.
