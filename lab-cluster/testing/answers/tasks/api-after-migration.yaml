right:
  - |
    ssh control-plane 'sudo grep -E "etcd-|listen-client" /etc/kubernetes/manifests/*.yaml'
    ssh control-plane sudo sed -i -e s,<fault.wrong>,<fault.right>, -e s,127.0.0.1:2379,10.0.0.10:2379, /etc/kubernetes/manifests/kube-apiserver.yaml
    until kubectl get --raw /readyz; do sleep 5; done
    kubectl -n <namespace> get configmap <app> -o jsonpath='{.data.release}' > /opt/answers/release.txt
