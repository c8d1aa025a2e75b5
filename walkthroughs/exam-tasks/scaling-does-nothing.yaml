title: Find out why a Deployment does not scale
items: [cka/repair-components]
lesson: stateless-components
minutes: 7
cluster: { kubernetes: latest }
values:
  namespace: namespace
  app: app
  replicas: 2..4
  fault:
    - { right: "- kube-controller-manager$", wrong: "- kube-controller-manger", back: "- kube-controller-manager" }
    - { right: pki/sa.key, wrong: pki/sa.pem, back: pki/sa.key }
    - { right: "bootstrapsigner", wrong: "-replicaset,bootstrapsigner", back: bootstrapsigner }
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create deployment <app> --image=nginx:1.27
  sleep 10
  ssh control-plane "sed -i 's|<fault.right>|<fault.wrong>|' /etc/kubernetes/manifests/kube-controller-manager.yaml"
  sleep 60
  kubectl -n <namespace> scale deployment <app> --replicas=<replicas>
text: |
  The Deployment `<app>` in the namespace `<namespace>` was scaled to `<replicas>` replicas, but still has one pod.

  1. Write the full path of the file with the mistake to `/opt/answers/file.txt`.
  2. Repair the cause. Do not create pods yourself.

  `ssh NODE` opens a shell on a node.
goals:
  - title: The answer names the file
    points: 1
    file: /opt/answers/file.txt
    is: /etc/kubernetes/manifests/kube-controller-manager.yaml
  - title: The Deployment has its pods
    points: 4
    object: deployment/<app>
    namespace: <namespace>
    has: { status: { replicas: <replicas>, updatedReplicas: <replicas>, readyReplicas: <replicas> } }
solution: |
  kubectl -n kube-system describe pod kube-controller-manager-control-plane
  echo /etc/kubernetes/manifests/kube-controller-manager.yaml > /opt/answers/file.txt
  ssh control-plane "sudo sed -i 's|<fault.wrong>|<fault.back>|' /etc/kubernetes/manifests/kube-controller-manager.yaml"
  kubectl -n <namespace> rollout status deployment/<app>
explanation: |
  The controllers that create ReplicaSets and pods run in the controller manager. Its manifest had `<fault.wrong>`.
