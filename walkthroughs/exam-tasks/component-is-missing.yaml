title: Bring back a component that has vanished
items: [cka/repair-components]
lesson: kubelet
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  component: [kube-scheduler, kube-controller-manager]
start: |
  kubectl create namespace <namespace>
  ssh control-plane "sed -i 's/^  containers:/ containers:/' /etc/kubernetes/manifests/<component>.yaml"
  sleep 60
  kubectl -n <namespace> create deployment <app> --image=nginx:1.27 --replicas=2
text: |
  The Deployment `<app>` in the namespace `<namespace>` gets no running pods, and `kube-system` shows no failing pod.

  1. Write the name of the component that does not run to `/opt/answers/component.txt`.
  2. Repair it.

  `ssh NODE` opens a shell on a node.
goals:
  - title: The file names the component
    points: 1
    file: /opt/answers/component.txt
    is: <component>
    ignore: ^kube-|-control-plane$
  - title: The component and the Deployment run
    points: 4
    all:
      - { running: <component> }
      - { object: deployment/<app>, namespace: <namespace>, has: { status: { replicas: 2, updatedReplicas: 2, readyReplicas: 2 } } }
solution: |
  # One of the four pods of the control plane is missing.
  kubectl -n kube-system get pods -l tier=control-plane
  # The kubelet's journal names the manifest that it cannot read.
  ssh control-plane 'sudo journalctl -u kubelet | grep -i manifest | tail -3'
  echo <component> > /opt/answers/component.txt
  ssh control-plane sudo vi /etc/kubernetes/manifests/<component>.yaml <<'DIFF'
   spec:
  - containers:
  +  containers:
  DIFF
  kubectl -n <namespace> rollout status deployment/<app>
explanation: |
  A manifest that is not valid YAML gives no pod at all, so there is no container log. Only the kubelet's journal names the file and
  the line.
