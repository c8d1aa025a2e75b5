right:
  - |
    kubectl -n <namespace> logs deployment/<app> --timestamps > /opt/answers/crash.log
    echo <code> > /opt/answers/code.txt
    name=<variable>
    kubectl -n <namespace> set env deployment/<app> --from=configmap/endpoints --prefix=${name%URL}
