title: Start a pod that waits for its volume
items: [cka/volume-settings, cka/claims]
lesson: persistent-volumes
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  colour: colour
  shade: colour
  size: [2Gi, 3Gi, 4Gi]
start: |
  kubectl create namespace <namespace>
  kubectl apply -f - <<'END'
  apiVersion: v1
  kind: PersistentVolume
  metadata: { name: <colour> }
  spec: { capacity: { storage: <size> }, accessModes: [ReadWriteOnce], storageClassName: fast, hostPath: { path: /srv/<colour> } }
  END
  kubectl apply -f - <<'END'
  apiVersion: v1
  kind: PersistentVolume
  metadata: { name: <shade> }
  spec: { capacity: { storage: 20Gi }, accessModes: [ReadOnlyMany], storageClassName: archive, hostPath: { path: /srv/<shade> } }
  END
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: { name: <app> }
  spec: { storageClassName: fast, accessModes: [ReadWriteMany], resources: { requests: { storage: 5Gi } } }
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
text: |
  The pod of the Deployment `<app>` in the namespace `<namespace>` does not start.

  Make it run with the existing volume that can be written. Do not change the Deployment, and do not create or change a PersistentVolume.
goals:
  - title: The claim is bound to that volume
    points: 3
    object: pvc/<app>
    namespace: <namespace>
    has: { spec: { storageClassName: fast, volumeName: <colour> }, status: { phase: Bound } }
  - title: The pod runs
    points: 1
    object: deployment/<app>
    namespace: <namespace>
    has: { status: { replicas: 1, updatedReplicas: 1, readyReplicas: 1 } }
  - title: The PersistentVolumes are unchanged
    points: 0
    unchanged: pv
    except: [claimRef]
  - title: The Deployment is unchanged
    points: 0
    unchanged: deployment/<app>
    namespace: <namespace>
solution: |
  # The claim is pending. The writable volume has <size> and the mode RWO.
  kubectl -n <namespace> get pv,pvc
  kubectl -n <namespace> get pvc <app> -o yaml > claim.yaml
  vi claim.yaml <<'DIFF'
  -- ReadWriteMany
  +- ReadWriteOnce
  @@
  -storage: 5Gi
  +storage: <size>
  DIFF
  kubectl replace --force -f claim.yaml
explanation: |
  The claim asked for a mode and a size that the volume lacks. Those fields of a pending claim cannot be changed, so it must be
  created again.
earlier:
  0.7.0:
    goals[0].has: { spec: { volumeName: <colour> }, status: { phase: Bound } }
