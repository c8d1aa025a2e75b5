right:
  - |
    { sed 's/10Gi/1Gi/; s/Many/Once/' claim.yaml; echo '  volumeName: archive'; } | kubectl replace --force -f -
wrong:
  - replace: "kubectl get pv archive"
    with: "kubectl patch pv archive -p 'spec: {persistentVolumeReclaimPolicy: Delete}'"
harmless:
  "vi: change storage": A smaller claim gets the same volume.
