right:
  - |
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: v1
    kind: Pod
    metadata: { name: <app>, labels: { tier: <colour> } }
    spec:
      containers:
        - name: main
          image: nginx:1.27
          env: [{ name: NODE, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }]
          volumeMounts: [{ name: cache, mountPath: /cache/ }, { name: pod, mountPath: /etc/pod }]
      volumes:
        - { name: cache, emptyDir: { medium: Memory, sizeLimit: <size> } }
        - { name: pod, projected: { sources: [{ downwardAPI: { items: [{ path: labels, fieldRef: { fieldPath: metadata.labels } }] } }] } }
    END
wrong:
  - replace: "mountPath: /etc/pod"
    with: "mountPath: /etc/pod/labels, subPath: labels"
