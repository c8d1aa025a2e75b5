title: Find out why new pods stay pending without an event
items: [cka/repair-components]
lesson: stateless-components
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  replicas: 2..4
  fault:
    - { right: --kubeconfig=/etc/kubernetes/scheduler.conf, wrong: --kubeconfig=/etc/kubernetes/schedule.conf }
    - { right: --leader-elect=true, wrong: --leader-election=true }
    - { right: kube-scheduler, wrong: kube-schedular }
start: |
  kubectl create namespace <namespace>
  ssh control-plane "sed -i 's,- <fault.right>,- <fault.wrong>,' /etc/kubernetes/manifests/kube-scheduler.yaml"
  sleep 45
  kubectl -n <namespace> create deployment <app> --image=nginx:1.27 --replicas=<replicas>
text: |
  The pods of the Deployment `<app>` in the namespace `<namespace>` stay `Pending`.

  1. Write the name of the failing component's pod to `/opt/answers/pod.txt`.
  2. Repair the cause. Do not change the Deployment.

  `ssh NODE` opens a shell on a node.
goals:
  - title: The file names the pod
    points: 1
    file: /opt/answers/pod.txt
    is: kube-scheduler-control-plane
    ignore: ^(pod|kube-system)/
  - title: The component and the Deployment run
    points: 4
    all:
      - { running: kube-scheduler }
      - object: deployment/<app>
        namespace: <namespace>
        has: { status: { replicas: <replicas>, updatedReplicas: <replicas>, readyReplicas: <replicas> } }
  - title: The Deployment is unchanged
    points: 0
    unchanged: deployment/<app>
    namespace: <namespace>
solution: |
  # The pod of the scheduler fails.
  kubectl -n kube-system get pods
  echo kube-scheduler-control-plane > /opt/answers/pod.txt
  # Its last state or its log names the mistake.
  kubectl -n kube-system describe pod kube-scheduler-control-plane
  kubectl -n kube-system logs kube-scheduler-control-plane || true
  ssh control-plane sudo vi /etc/kubernetes/manifests/kube-scheduler.yaml <<'DIFF'
  -- <fault.wrong>
  +- <fault.right>
  DIFF
  kubectl -n <namespace> rollout status deployment/<app>
explanation: |
  A pending pod without any event has not been seen by a scheduler. The scheduler's manifest had `<fault.wrong>`.
