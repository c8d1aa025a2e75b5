right:
  - |
    kubectl cluster-info dump | grep -m1 -o 'service-cluster-ip-range=[0-9./]*' | cut -d= -f2 > /opt/answers/services.txt
    kubectl get node <node> -o jsonpath='{.spec.podCIDR}' > /opt/answers/pods.txt
    echo "$(kubectl -n <namespace> get pod <app> -o jsonpath='{.status.podIP}' | tr . -).<namespace>.pod.cluster.local." > /opt/answers/name.txt
