right:
  - |
    kubectl apply -f - <<'END'
    apiVersion: v1
    kind: PersistentVolume
    metadata: { name: <app>-data }
    spec:
      capacity: { storage: <size> }
      accessModes: [ReadWriteOnce]
      storageClassName: manual
      hostPath: { path: /srv/<app>/, type: DirectoryOrCreate }
      persistentVolumeReclaimPolicy: Retain
    END
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: <app>-data }
    spec: { volumeName: <app>-data, storageClassName: manual, accessModes: [ReadWriteOnce], resources: { requests: { storage: 100Mi } } }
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
          containers:
            - name: web
              image: nginx:1.27
              volumeMounts: [{ name: data, mountPath: /data }]
          volumes: [{ name: data, persistentVolumeClaim: { claimName: <app>-data } }]
    END
