right:
  - |
    kubectl -n <namespace> debug <app> --container=probe --target=<app> --image=busybox:1.36 -- wget -qO- localhost:<port>
    sleep 10
    kubectl -n <namespace> logs <app> -c probe > /opt/answers/status.txt
