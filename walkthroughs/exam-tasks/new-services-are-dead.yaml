title: Find out why a new Service does not answer
items: [cka/repair-network]
lesson: pod-network
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  token: token
start: |
  kubectl create namespace <namespace>
  kubectl -n kube-system get daemonset kube-proxy -o yaml | sed 's,kube-proxy/config.conf,kube-proxy/configuration.conf,' | kubectl replace -f -
  kubectl -n kube-system delete pods -l k8s-app=kube-proxy
  sleep 30
  kubectl -n <namespace> create deployment <app> --image=hashicorp/http-echo:1.0 -- /http-echo -text=<token>
  kubectl -n <namespace> expose deployment <app> --port=80 --target-port=5678
  kubectl -n <namespace> run client --image=busybox:1.36 -- sleep 86400
text: |
  In the namespace `<namespace>`, the Pod `client` gets no answer from the new Service `<app>`. The Service has endpoints, and older
  Services work.

  1. Write the name of the workload that fails to `/opt/answers/workload.txt`, without its kind.
  2. Repair it.
goals:
  - title: The file names the workload
    points: 1
    file: /opt/answers/workload.txt
    is: kube-proxy
  - title: The Service answers, and every node has its proxy
    points: 4
    all:
      - { object: daemonset/kube-proxy, namespace: kube-system, has: { status: { numberReady: 3 } } }
      - { request: http://<app>, from: pod/client, namespace: <namespace>, is: <token> }
solution: |
  # The pods of kube-proxy crash, and their log names a missing file.
  kubectl -n kube-system get pods
  kubectl -n kube-system logs daemonset/kube-proxy
  echo kube-proxy > /opt/answers/workload.txt
  # The ConfigMap kube-proxy has the key config.conf.
  kubectl -n kube-system describe configmap kube-proxy
  kubectl -n kube-system edit daemonset kube-proxy <<'DIFF'
  -- --config=/var/lib/kube-proxy/configuration.conf
  +- --config=/var/lib/kube-proxy/config.conf
  DIFF
explanation: |
  Without kube-proxy, a node keeps its old rules and learns no new ones. Its command named a file that its ConfigMap does not have.
