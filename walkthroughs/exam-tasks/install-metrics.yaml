title: Install the metrics server, and use it
items: [cka/resource-usage]
lesson: kubeadm
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  other: app
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> run <other> --image=nginx:1.27
  kubectl -n <namespace> run <app> --image=polinux/stress -- stress --cpu 1
text: |
  `kubectl top` does not work in this cluster.

  1. Install the metrics server from `https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml`,
     and make it work. The kubelets have self-signed certificates, which it may accept.
  2. Write the name of the node that uses the most CPU to `/opt/answers/node.txt`.
goals:
  - title: The nodes have metrics
    points: 4
    run: kubectl top nodes
    matches: ^node-1 +\d+m
    about: the output of kubectl top nodes
    wanted: the CPU use of each node
  - title: The file names the node
    points: 1
    file: /opt/answers/node.txt
    sameAs: kubectl -n <namespace> get pod <app> -o jsonpath='{.spec.nodeName}'
    ignore: ^node/
solution: |
  kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
  sleep 30
  # The pod is not ready. Its log says that it cannot verify the certificates of the kubelets.
  kubectl -n kube-system logs deployment/metrics-server --tail=3
  kubectl -n kube-system edit deployment metrics-server <<'DIFF'
   - args:
  +  - --kubelet-insecure-tls
  DIFF
  kubectl -n kube-system rollout status deployment/metrics-server
  sleep 45
  kubectl top nodes --sort-by=cpu --no-headers | awk 'NR == 1 { print $1 }' > /opt/answers/node.txt
explanation: |
  The metrics server is not ready until it can read a kubelet. Its log names the certificate that it does not trust.
