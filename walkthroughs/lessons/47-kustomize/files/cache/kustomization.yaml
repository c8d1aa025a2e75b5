apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - cache.yaml
configMapGenerator:
  - name: settings
    behavior: merge
    literals:
      - CACHE_HOST=cache
