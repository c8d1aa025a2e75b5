1:
  wrong:
    - replace: "helm install site lab/web --version 1.1.0"
      with: "helm template site lab/web --version 1.1.0 | kubectl apply -f -"
4:
  wrong:
    - helm upgrade site lab/web --version 1.1.0 --reuse-values -f site.yaml
