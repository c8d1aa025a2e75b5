right:
  - |
    kubectl -n <namespace> delete pvc <app>
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: <app> }
    spec: { volumeName: <colour>, storageClassName: fast, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
    END
    kubectl -n <namespace> rollout restart deployment/<app>
wrong:
  - append: kubectl delete pv <shade>
harmless:
  "vi: change storage": A smaller claim binds to the same volume.
