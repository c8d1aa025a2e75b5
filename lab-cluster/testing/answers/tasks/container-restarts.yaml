right:
  - |
    kubectl -n <namespace> get pods -l app=<app> -o jsonpath='{.items[0].status.containerStatuses[0].lastState.terminated.reason}' > /opt/answers/reason.txt
    kubectl -n <namespace> set resources deployment <app> --requests=memory=64Mi --limits=memory=260M
wrong:
  - replace: =256Mi
    with: =257Mi
harmless:
  "kubectl set resources: change --limits": The text allows any sufficient limit up to 256Mi.
