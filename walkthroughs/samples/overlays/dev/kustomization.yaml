resources:
  - ../base
namePrefix: dev-
labels:
  - pairs:
      stage: dev
    includeSelectors: true
