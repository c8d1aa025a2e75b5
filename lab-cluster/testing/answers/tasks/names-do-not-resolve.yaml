right:
  - |
    kubectl -n kube-system get configmap coredns -o yaml | sed 's/<fault.wrong>/<fault.right>/' | kubectl replace -f -
    kubectl -n kube-system delete pods -l k8s-app=kube-dns
    kubectl -n kube-system rollout status deployment/coredns
    sleep 10
    kubectl -n <namespace> exec client -- nslookup <app>.<namespace>.svc.cluster.local > /opt/answers/lookup.txt
