1:
  right:
    - kubectl exec deployment/notes -- whoami
3:
  harmless:
    "vi: change fsGroup": 2000 is only an example of a group.
