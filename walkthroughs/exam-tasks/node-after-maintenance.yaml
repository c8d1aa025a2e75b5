title: Repair a node after work on its machine
items: [cka/repair-nodes]
lesson: kubelet
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  node: [node-1, node-2]
  path: [/usr/local/bin/kubelet, /opt/bin/kubelet, /usr/sbin/kubelet]
start: |
  kubectl create namespace <namespace>
  ssh <node> 'sed -i s,/usr/bin/kubelet,<path>, /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf
    systemctl daemon-reload; systemctl restart kubelet' || true
  kubectl cordon <node>
  kubectl -n <namespace> create deployment <app> --image=nginx:1.27
  kubectl -n <namespace> patch deployment <app> -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/hostname":"<node>"}}}}}'
  sleep 60
text: |
  Since maintenance on `<node>`, the Deployment `<app>` in the namespace `<namespace>` cannot run there.

  Repair the node for good, so that the Deployment runs on it. Do not change the Deployment. `ssh NODE` opens a shell on a node.
goals:
  - title: The node is Ready, also after a reboot
    points: 3
    all:
      - { object: node/<node>, condition: Ready }
      - { unit: kubelet, node: <node>, active: true, enabled: true }
      - run: |
          ssh -n <node> 'systemctl cat kubelet | grep -q "^# /run/" || exit 0
            cat /usr/lib/systemd/system/kubelet.service.d/*.conf /etc/systemd/system/kubelet.service.d/*.conf 2>/dev/null |
              grep -o "^ExecStart=/[^ ]*" | tail -n 1 | cut -d= -f2 | xargs ls'
        about: the program that the kubelet's unit starts after a reboot
        wanted: a unit in /etc or /usr/lib with the right path of the kubelet
        failed: The repair of the kubelet's unit is in /run, which a reboot empties.
  - title: The Deployment runs there
    points: 2
    all:
      - { object: deployment/<app>, namespace: <namespace>, has: { status: { replicas: 1, updatedReplicas: 1, readyReplicas: 1 } } }
      - { object: pods, namespace: <namespace>, has: { spec: { nodeName: <node> } }, labels: app=<app> }
  - title: The Deployment is unchanged
    points: 0
    unchanged: deployment/<app>
    namespace: <namespace>
solution: |
  # The node is NotReady and cordoned.
  kubectl get nodes
  # Status 203 means that systemd cannot find the program. The last ExecStart names it.
  ssh <node> systemctl status kubelet || true
  ssh <node> systemctl cat kubelet
  ssh <node> which kubelet
  ssh <node> sudo vi /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf <<'DIFF'
  -ExecStart=<path> $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
  +ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
  DIFF
  ssh <node> 'sudo systemctl daemon-reload && sudo systemctl restart kubelet'
  kubectl uncordon <node>
explanation: |
  The unit named a program that does not exist, which systemd reports as status 203. A changed unit needs `daemon-reload`. The node
  was also still cordoned.
earlier:
  0.7.0:
    goals[0].title: The node is Ready
    goals[0].all[2]: null
