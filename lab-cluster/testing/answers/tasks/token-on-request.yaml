right:
  - |
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: v1
    kind: ServiceAccount
    metadata: { name: <app> }
    automountServiceAccountToken: false
    END
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: v1
    kind: Pod
    metadata: { name: <app>, labels: { app: <app> } }
    spec:
      serviceAccount: <app>
      automountServiceAccountToken: false
      containers:
        - name: main
          image: nginx:1.27
          volumeMounts: [{ name: identity, mountPath: /var/run/identity/, readOnly: true }]
      volumes:
        - name: identity
          projected:
            sources:
              - serviceAccountToken: { path: token, audience: <other>, expirationSeconds: <seconds> }
    END
