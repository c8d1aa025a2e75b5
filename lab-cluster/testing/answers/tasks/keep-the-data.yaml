right:
  - |
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: <app>-data }
    spec: { storageClassName: zonal, accessModes: [ReadWriteOncePod], resources: { requests: { storage: <size> } } }
    END
    kubectl -n <namespace> patch deployment <app> --type=merge -p '
    spec:
      strategy: { type: Recreate, rollingUpdate: null }
      template:
        spec:
          containers: [{ name: store, image: redis:7, volumeMounts: [{ name: disk, mountPath: /data/ }] }]
          volumes: [{ name: disk, persistentVolumeClaim: { claimName: <app>-data } }]'
