1:
  right:
    - kustomize build staging | kubectl apply -f -
2:
  right:
    - |-
      cd production; kustomize edit set namespace production; kustomize edit set replicas web=3
      kustomize edit set image nginx:1.28; kubectl apply -k .; cd ..
