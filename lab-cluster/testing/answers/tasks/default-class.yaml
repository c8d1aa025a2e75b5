right:
  - |
    kubectl apply -f - <<'END'
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: { name: <colour> }
    provisioner: rancher.io/local-path
    volumeBindingMode: WaitForFirstConsumer
    reclaimPolicy: Retain
    END
    kubectl annotate storageclass local-path storageclass.kubernetes.io/is-default-class=false --overwrite
    kubectl annotate storageclass <colour> storageclass.kubernetes.io/is-default-class=true
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: <app> }
    spec: { storageClassName: <colour>, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1024Mi } } }
    END
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: v1
    kind: Pod
    metadata: { name: <app>, labels: { app: <app> } }
    spec:
      containers:
        - name: web
          image: nginx:1.27
          volumeMounts: [{ name: data, mountPath: /mnt }]
      volumes: [{ name: data, persistentVolumeClaim: { claimName: <app> } }]
    END
wrong:
  - replace: "volumeMounts: [{ name: data, mountPath: /data }]"
    with: ""
harmless:
  "kubectl apply: change volumeMounts.mountPath": The text names no mount path.
