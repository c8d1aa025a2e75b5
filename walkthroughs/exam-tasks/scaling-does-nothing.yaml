title: Find out why a Deployment does not scale
items: [cka/repair-components]
lesson: stateless-components
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  replicas: 2..4
  fault:
    - { right: kube-controller-manager, wrong: kube-controller-manger }
    - {
        right: --service-account-private-key-file=/etc/kubernetes/pki/sa.key,
        wrong: --service-account-private-key-file=/etc/kubernetes/pki/sa.pem,
      }
    - { right: "--controllers=*,bootstrapsigner,tokencleaner", wrong: "--controllers=*,-replicaset,bootstrapsigner,tokencleaner" }
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create deployment <app> --image=nginx:1.27
  sleep 10
  ssh control-plane vi /etc/kubernetes/manifests/kube-controller-manager.yaml <<'DIFF'
  -- <fault.right>
  +- <fault.wrong>
  DIFF
  sleep 60
  kubectl -n <namespace> scale deployment <app> --replicas=<replicas>
text: |
  The Deployment `<app>` in the namespace `<namespace>` was scaled to `<replicas>` replicas, but still has one pod.

  1. Write the full path of the file with the mistake to `/opt/answers/file.txt`.
  2. Repair the cause, and keep the other settings. Do not create pods yourself.

  `ssh NODE` opens a shell on a node.
goals:
  - title: The answer names the file
    points: 1
    file: /opt/answers/file.txt
    is: /etc/kubernetes/manifests/kube-controller-manager.yaml
  - title: The Deployment has its pods, and the other controllers still run
    points: 4
    all:
      - object: deployment/<app>
        namespace: <namespace>
        has: { status: { replicas: <replicas>, updatedReplicas: <replicas>, readyReplicas: <replicas> } }
      - run: kubectl -n kube-system get pods -l component=kube-controller-manager -o yaml | grep -oE -e '--controllers.*' || true
        about: the flag --controllers of the controller manager
        contains: [bootstrapsigner, tokencleaner, "*"]
      - run: kubectl -n kube-system get pods -l component=kube-controller-manager -o yaml | grep -oE -e '--service-account-private.*' || true
        about: the flag --service-account-private-key-file of the controller manager
        contains: /etc/kubernetes/pki/
solution: |
  # If the controller manager fails, its last state or its log says why. If it runs, read its flag --controllers.
  kubectl -n kube-system describe pod kube-controller-manager-control-plane
  kubectl -n kube-system logs kube-controller-manager-control-plane --tail=5 || true
  echo /etc/kubernetes/manifests/kube-controller-manager.yaml > /opt/answers/file.txt
  ssh control-plane sudo vi /etc/kubernetes/manifests/kube-controller-manager.yaml <<'DIFF'
  -- <fault.wrong>
  +- <fault.right>
  DIFF
  kubectl -n <namespace> rollout status deployment/<app>
explanation: |
  The controllers that create ReplicaSets and pods run in the controller manager. Its manifest had `<fault.wrong>`.
earlier:
  0.7.0:
    goals[1]:
      title: The Deployment has its pods
      points: 4
      object: deployment/<app>
      namespace: <namespace>
      has: { status: { replicas: <replicas>, updatedReplicas: <replicas>, readyReplicas: <replicas> } }
