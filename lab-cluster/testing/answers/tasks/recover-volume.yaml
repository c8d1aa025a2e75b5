right:
  - |
    volume=$(kubectl get pv -o jsonpath='{.items[0].metadata.name}')
    kubectl patch pv $volume --type=json -p '[{"op":"replace","path":"/spec/claimRef","value":{"namespace":"<namespace>","name":"<app>-restored"}}]'
    kubectl -n <namespace> apply -f - <<END
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: <app>-restored }
    spec:
      storageClassName: kept
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: 1Gi } }
    END
    kubectl apply -f /opt/course/<app>.yaml
harmless:
  "kubectl apply: change requests.storage": A smaller claim binds to the same volume.
  "kubectl apply: change spec.volumeName": The name becomes empty, and the claim binds to the only free volume.
