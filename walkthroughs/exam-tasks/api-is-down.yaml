title: Bring the API server back after a change
items: [cka/repair-components]
lesson: stateless-components
minutes: 8
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  replicas: 2..4
  fault:
    - { right: "--authorization-mode=Node,RBAC", wrong: "--authorisation-mode=Node,RBAC" }
    - { right: --tls-cert-file=/etc/kubernetes/pki/apiserver.crt, wrong: --tls-cert-file=/etc/kubernetes/pki/api-server.crt }
    - { right: --enable-admission-plugins=NodeRestriction, wrong: --enable-admission-plugins=NodeRestrictions }
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create deployment <app> --image=nginx:1.27
  sleep 10
  ssh control-plane sed -i s@<fault.right>@<fault.wrong>@ /etc/kubernetes/manifests/kube-apiserver.yaml
  sleep 60
text: |
  `kubectl` gets no answer since a colleague worked on the node `control-plane`.

  1. Repair the cluster. Its security settings must be as kubeadm made them.
  2. Then scale the Deployment `<app>` in the namespace `<namespace>` to `<replicas>` replicas.

  `ssh NODE` opens a shell on a node.
goals:
  - title: The API server answers, with its settings
    points: 4
    all:
      - run: kubectl get --raw /readyz --request-timeout=5s
        about: the readiness of the API server
        is: ok
      - run: |
          ssh -n control-plane sudo cat /etc/kubernetes/manifests/kube-apiserver.yaml | awk '!/^ *#/ && /authorization-mode/' | tr -d '" '| cut -d= -f2
        about: --authorization-mode of the API server
        is: Node,RBAC
      - run: ssh -n control-plane sudo cat /etc/kubernetes/manifests/kube-apiserver.yaml | awk '!/^ *#/ && /enable-admission-plugins/'
        about: --enable-admission-plugins of the API server
        contains: NodeRestriction
      - run: ssh -n control-plane sudo cat /etc/kubernetes/manifests/kube-apiserver.yaml | awk '!/^ *#/ && /tls-cert-file/'
        about: --tls-cert-file of the API server
        contains: /etc/kubernetes/pki/apiserver.crt
  - title: The Deployment is scaled
    points: 1
    object: deployment/<app>
    namespace: <namespace>
    has: { status: { replicas: <replicas>, updatedReplicas: <replicas>, readyReplicas: <replicas> } }
solution: |
  # The container of the API server has ended, and its log names the setting.
  ssh control-plane 'sudo crictl logs $(sudo crictl ps -a -q --name kube-apiserver | head -1)'
  ssh control-plane sudo vi /etc/kubernetes/manifests/kube-apiserver.yaml <<'DIFF'
  -- <fault.wrong>
  +- <fault.right>
  DIFF
  until kubectl get --raw /readyz; do sleep 5; done
  kubectl -n <namespace> scale deployment <app> --replicas=<replicas>
explanation: |
  The manifest had `<fault.wrong>`. Without an API server, `crictl logs` and `/var/log/pods` still show why a container ends.
