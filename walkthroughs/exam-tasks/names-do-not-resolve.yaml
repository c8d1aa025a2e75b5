title: Repair the names of Services
items: [cka/repair-network, cka/coredns]
lesson: coredns
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  token: token
  fault:
    - { right: "kubernetes cluster.local in-addr.arpa ip6.arpa {", wrong: "kubernetes cluster.locale in-addr.arpa ip6.arpa {" }
    - { right: loadbalance, wrong: loadbalancer }
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create deployment <app> --image=hashicorp/http-echo:1.0 -- /http-echo -text=<token>
  kubectl -n <namespace> expose deployment <app> --port=80 --target-port=5678
  kubectl -n <namespace> run client --image=busybox:1.36 -- sleep 86400
  kubectl -n kube-system get configmap coredns -o yaml | sed 's/<fault.right>/<fault.wrong>/' | kubectl replace -f -
  kubectl -n kube-system scale deployment coredns --replicas=0
  sleep 40
  kubectl -n kube-system scale deployment coredns --replicas=2
text: |
  In the namespace `<namespace>`, the Pod `client` reaches the Service `<app>` by its address, but not by its name.

  1. Repair the cause, for the whole cluster.
  2. Write the output of `nslookup <app>.<namespace>.svc.cluster.local` in that pod to `/opt/answers/lookup.txt`.
goals:
  - title: Names resolve again
    points: 4
    all:
      - { request: http://<app>, from: pod/client, namespace: <namespace>, is: <token> }
      - { object: deployment/coredns, namespace: kube-system, has: { status: { replicas: 2, updatedReplicas: 2, readyReplicas: 2 } } }
      - run: kubectl -n <namespace> exec client -- nslookup kubernetes.default.svc.cluster.local
        about: the lookup of another Service, kubernetes.default
        contains: "Name:"
  - title: The file has the answer
    points: 1
    all:
      - { file: /opt/answers/lookup.txt, contains: <app>.<namespace>.svc.cluster.local }
      - run: grep -w "$(kubectl -n <namespace> get service <app> -o jsonpath='{.spec.clusterIP}')" /opt/answers/lookup.txt
        contains: Address
        about: the address in /opt/answers/lookup.txt
        failed: /opt/answers/lookup.txt lacks the address of the Service. Run the lookup after the repair.
solution: |
  # If the pods of CoreDNS crash, their log names the line. If they run, compare the zone with cluster.local.
  kubectl -n kube-system get pods -l k8s-app=kube-dns
  kubectl -n kube-system logs deployment/coredns
  kubectl -n kube-system edit configmap coredns <<'DIFF'
  -<fault.wrong>
  +<fault.right>
  DIFF
  kubectl -n kube-system rollout restart deployment/coredns
  kubectl -n kube-system rollout status deployment/coredns
  sleep 10
  kubectl -n <namespace> exec client -- nslookup <app>.<namespace>.svc.cluster.local > /opt/answers/lookup.txt
explanation: |
  The Corefile had a misspelt word in the line `<fault.wrong>`. Look at the pods of CoreDNS, their logs and their ConfigMap, in this order.
