right:
  - |
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: v1
    kind: Pod
    metadata: { name: <app>, labels: { app: <app> } }
    spec:
      securityContext: { runAsUser: 1001, runAsGroup: 500, fsGroup: <group> }
      containers:
        - name: writer
          image: busybox:1.36
          args: [sh, -c, exec sleep 86400]
          volumeMounts: [{ name: shared, mountPath: /shared }]
        - name: reader
          image: busybox:1.36
          args: [sh, -c, exec sleep 86400]
          securityContext: { runAsUser: 1002 }
          volumeMounts: [{ name: shared, mountPath: /shared, readOnly: true }]
      volumes: [{ name: shared, emptyDir: {} }]
    END
