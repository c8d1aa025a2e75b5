resources:
  - ../base
namePrefix: prod-
labels:
  - pairs:
      stage: prod
    includeSelectors: true
patches:
  - path: more-pods.yaml
