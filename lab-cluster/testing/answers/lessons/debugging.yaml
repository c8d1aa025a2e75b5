3:
  right:
    - kubectl logs -p pod/worker --timestamps --tail=1
  wrong:
    - kubectl get pod worker -o yaml
5:
  harmless:
    "kubectl debug: drop": The first command only finds the address.
    "kubectl debug: change --image": Every version of busybox has these tools.
    "kubectl debug: change --image (2)": Every version of busybox has these tools.
