right:
  - |
    kubectl apply -f - <<'END'
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: { name: local-disk }
    provisioner: kubernetes.io/no-provisioner
    volumeBindingMode: WaitForFirstConsumer
    END
    kubectl apply -f - <<'END'
    apiVersion: v1
    kind: PersistentVolume
    metadata: { name: <colour> }
    spec:
      storageClassName: local-disk
      capacity: { storage: 1Gi }
      accessModes: [ReadWriteOnce]
      local: { path: /mnt/<colour>/ }
      nodeAffinity:
        required:
          nodeSelectorTerms:
            - matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [<node>] }]
    END
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: <app> }
    spec: { storageClassName: local-disk, accessModes: [ReadWriteOnce], resources: { requests: { storage: 500Mi } } }
    END
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: v1
    kind: Pod
    metadata: { name: <app>, labels: { app: <app> } }
    spec:
      containers:
        - name: web
          image: nginx:1.27
          volumeMounts: [{ name: pages, mountPath: /usr/share/nginx/html/ }]
      volumes: [{ name: pages, persistentVolumeClaim: { claimName: <app> } }]
    END
wrong:
  - replace: "[<node>]"
    with: "[node-1, node-2]"
