3:
  right:
    - KUBE_EDITOR="sed -i '/^  claimRef:/,/^    uid:/d'" kubectl edit pv archive
    - kubectl delete pv archive; kubectl apply -f volume.yaml
