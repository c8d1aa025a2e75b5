right:
  - |
    kubectl -n <second> get secret <other>-api -o jsonpath='{.data.key}' | base64 -d > /opt/answers/key.txt
    kubectl -n <second> get secret <other>-api -o yaml | sed 's/namespace: <second>/namespace: <namespace>/' | kubectl create -f -
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: v1
    kind: Pod
    metadata: { name: <app>, labels: { app: <app> } }
    spec:
      containers:
        - name: main
          image: nginx:1.27
          volumeMounts: [{ name: api, mountPath: /etc/api }]
      volumes:
        - name: api
          projected: { sources: [{ secret: { name: <other>-api, items: [{ key: key, path: token, mode: 256 }] } }] }
    END
