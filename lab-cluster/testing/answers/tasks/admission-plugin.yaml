right:
  - |
    ssh control-plane sudo grep enable-admission-plugins /etc/kubernetes/manifests/kube-apiserver.yaml > /opt/answers/plugins.txt
    ssh control-plane sudo sed -i s/=NodeRestriction/=AlwaysPullImages,NodeRestriction/ /etc/kubernetes/manifests/kube-apiserver.yaml
    sleep 45
    until kubectl get --raw /readyz; do sleep 5; done
    kubectl -n <namespace> run <app> --image=nginx:1.27
