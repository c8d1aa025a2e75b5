right:
  - |
    curl -sLO https://raw.githubusercontent.com/projectcalico/calico/v3.30.3/manifests/calico.yaml
    kubectl create -f calico.yaml
    kubectl -n <namespace> rollout status deployment/<other>
    kubectl -n <namespace> get pods -l app=<other> -o jsonpath='{.items[0].status.podIP}' > /opt/answers/address.txt
