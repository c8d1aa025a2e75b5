title: Change a setting of the API server
items: [cka/kubeadm]
lesson: kubeadm
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  token: token
  nodePort: 20100..20900
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create deployment <app> --image=hashicorp/http-echo:1.0 -- /http-echo -text=<token>
text: |
  1. Let the cluster give Services the node ports from `20000` to `32767`. `ssh control-plane` opens a shell on its control plane.
  2. Publish port `5678` of the Deployment `<app>` in the namespace `<namespace>` on the node port `<nodePort>`, with the Service `<app>`.
goals:
  - title: The API server runs with the range
    points: 3
    run: |
      kubectl -n kube-system get pod kube-apiserver-control-plane -o jsonpath='{.spec.containers[0].command[*]} {.spec.containers[0].args[*]}' |
        sed -n 's/.*--service-node-port-range[= ]\([^ ]*\).*/\1/p'
    about: --service-node-port-range of the running API server
    matches: ^20000(-32767|\+12767)$
    wanted: 20000-32767
  - title: A node answers on the port
    points: 2
    all:
      - { object: service/<app>, namespace: <namespace>, has: { spec: { ports: [{ nodePort: <nodePort> }] } } }
      - { request: http://node-1:<nodePort>, via: node/node-1, is: <token> }
solution: |
  ssh control-plane sudo vi /etc/kubernetes/manifests/kube-apiserver.yaml <<'DIFF'
   - kube-apiserver
  +- --service-node-port-range=20000-32767
  DIFF
  # The kubelet replaces the API server within a minute.
  until kubectl -n <namespace> create service nodeport <app> --tcp=5678 --node-port=<nodePort>; do sleep 5; done
explanation: |
  The kubelet restarts a static pod when its manifest changes. Keep any copy of the file outside that folder, or it is read, too.
