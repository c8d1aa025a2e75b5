apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: blog
  namespace: blog
spec:
  parentRefs:
    - name: public
      namespace: default
  hostnames:
    - blog.example
  rules:
    - backendRefs:
        - name: blog
          port: 80
