right:
  - |
    for machine in control-plane node-1; do ssh $machine sudo sysctl -w net.ipv4.ip_forward=1; done
    ssh control-plane 'cat > kubeadm.yaml; sudo kubeadm init --config kubeadm.yaml' <<'END'
    apiVersion: kubeadm.k8s.io/v1beta4
    kind: ClusterConfiguration
    networking: { podSubnet: 10.<net>.0.0/16 }
    END
    ssh node-1 sudo $(ssh control-plane sudo kubeadm token create --print-join-command)
    kubectl create -f https://raw.githubusercontent.com/projectcalico/calico/v3.30.3/manifests/calico.yaml
