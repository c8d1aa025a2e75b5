title: Choose and install a network plugin
items: [cka/interfaces]
lesson: kubeadm
minutes: 8
values:
  namespace: namespace
  app: app
  other: app
cluster: { kubernetes: "1.37", preset: bare, workers: 1 }
settle: 180s
start: |
  for machine in control-plane node-1; do ssh $machine 'modprobe br_netfilter; sysctl -w net.ipv4.ip_forward=1'; done
  ssh control-plane kubeadm init --pod-network-cidr=10.244.0.0/16
  ssh node-1 $(ssh control-plane kubeadm token create --print-join-command)
  kubectl create namespace <namespace>
  kubectl -n <namespace> create deployment <app> --image=nginx:1.27
  kubectl -n <namespace> create deployment <other> --image=nginx:1.27
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: <app> }
  spec: { podSelector: { matchLabels: { app: <app> } }, policyTypes: [Ingress] }
  END
text: |
  This new cluster has no pod network. Install one of these plugins. It must enforce the NetworkPolicy in the namespace `<namespace>`.

  - Flannel: `https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml`
  - Calico: `https://raw.githubusercontent.com/projectcalico/calico/v3.30.3/manifests/calico.yaml`

  When the pod of the Deployment `<other>` runs, write its address to `/opt/answers/address.txt`.
goals:
  - title: Both nodes are Ready
    points: 2
    object: nodes
    condition: Ready
    count: 2
  - title: Pods reach each other, unless the policy forbids it
    points: 3
    all:
      - reach: pods
        labels: app=<other>
        namespace: <namespace>
        port: 80
        from: { object: pods, labels: app=<app>, namespace: <namespace> }
      - wanted: a network plugin that enforces the NetworkPolicy
        not:
          reach: pods
          labels: app=<app>
          namespace: <namespace>
          port: 80
          from: { object: pods, labels: app=<other>, namespace: <namespace> }
  - title: The file has the address
    points: 1
    file: /opt/answers/address.txt
    sameAs: kubectl -n <namespace> get pods -l app=<other> -o jsonpath='{.items[0].status.podIP}'
solution: |
  # Of these two plugins, only Calico enforces NetworkPolicies.
  kubectl apply -f https://raw.githubusercontent.com/projectcalico/calico/v3.30.3/manifests/calico.yaml
  kubectl -n <namespace> rollout status deployment/<other>
  kubectl -n <namespace> get pods -l app=<other> -o jsonpath='{.items[0].status.podIP}' > /opt/answers/address.txt
explanation: |
  The API server stores NetworkPolicies in any cluster, but only the network plugin enforces them. Flannel does not.
