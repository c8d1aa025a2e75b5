right:
  - |
    node=$(kubectl -n <namespace> get pod <app> -o jsonpath='{.spec.nodeName}')
    ssh $node sudo crictl ps | awk '/<app>/ { print $1 }' > /opt/answers/id.txt
    ssh $node sudo crictl logs --timestamps $(cat /opt/answers/id.txt) > /opt/answers/container.log
    ssh $node sudo crictl rm -f $(cat /opt/answers/id.txt)
