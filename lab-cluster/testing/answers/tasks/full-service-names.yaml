right:
  - |
    kubectl get services -A
    kubectl -n <namespace> exec deployment/<app> -- cat /etc/resolv.conf | awk '/^nameserver/ { print $2 }' > /opt/answers/dns.txt
    kubectl -n <namespace> patch configmap <app> -p '{"data":{"BACKEND":"<other>.<second>.svc.cluster.local."}}'
    kubectl -n <namespace> delete pods --all --now
