title: Find the address ranges of a cluster, and call a pod directly
items: [cka/pod-network]
lesson: pod-network
minutes: 5
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  second: namespace
  app: app
  token: token
  port: 8000..8999
  node: [node-1, node-2]
start: |
  kubectl create namespace <namespace>
  kubectl create namespace <second>
  kubectl -n <namespace> run <app> --image=hashicorp/http-echo:1.0 -- -listen=:<port> -text=<token>
  kubectl -n <second> run client --image=busybox:1.36 -- sleep 86400
text: |
  1. Write the range of the cluster's Service addresses to `/opt/answers/services.txt`, in CIDR notation.
  2. Write the range that the Node `<node>` has for its pods to `/opt/answers/pods.txt`.
  3. The Pod `<app>` in the namespace `<namespace>` has no Service. Write a DNS name that resolves to its address to
     `/opt/answers/name.txt`. The name ends with `cluster.local`. You can test it from the Pod `client` in `<second>`.
goals:
  - title: The file has the range of Services
    points: 1
    file: /opt/answers/services.txt
    sameAs: kubectl get servicecidr kubernetes -o jsonpath='{.spec.cidrs[0]}'
  - title: The file has the range of the node
    points: 1
    file: /opt/answers/pods.txt
    sameAs: kubectl get node <node> -o jsonpath='{.spec.podCIDR}'
  - title: The name leads to the pod
    points: 2
    run: |
      kubectl -n <second> exec client -- wget -qO- -T 3 "$(grep -m 1 -E '^[^ ]+\.cluster\.local\.?$' /opt/answers/name.txt):<port>"
    is: <token>
    about: the answer of the pod under the name in /opt/answers/name.txt
    wanted: an answer from the pod
    failed: The name in /opt/answers/name.txt does not lead to the pod. Use hyphens, as in 10-244-1-2.NAMESPACE.pod.cluster.local.
solution: |
  kubectl get servicecidr kubernetes -o jsonpath='{.spec.cidrs[0]}' > /opt/answers/services.txt
  kubectl get node <node> -o jsonpath='{.spec.podCIDR}' > /opt/answers/pods.txt
  echo "$(kubectl -n <namespace> get pod <app> -o jsonpath='{.status.podIP}' | tr . -).<namespace>.pod.cluster.local" > /opt/answers/name.txt
explanation: |
  Every pod reaches every other pod by its address. CoreDNS also answers that address with hyphens, below `NAMESPACE.pod.cluster.local`.
