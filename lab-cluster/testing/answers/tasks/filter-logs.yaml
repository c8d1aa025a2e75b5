right:
  - |
    kubectl -n <namespace> logs <app> worker --timestamps | awk /ERROR/ > /opt/answers/errors.txt
    for pod in <extra> <other>; do kubectl -n <namespace> logs $pod --prefix | tail -1; done > /opt/answers/last.txt
