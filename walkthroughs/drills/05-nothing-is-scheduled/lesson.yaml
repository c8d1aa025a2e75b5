kind: drill
title: New pods wait for ever
chapter: Troubleshooting
exams: [CKA]
summary: Pods are Pending, and have no events.
lesson: kubelet
docs:
  title: Create static Pods
  url: https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/
minutes: 8
picture: cluster
cluster: { kubernetes: latest, preset: kubeadm }
start: |
  ssh control-plane sudo mv /etc/kubernetes/manifests/kube-scheduler.yaml /etc/kubernetes/
  sleep 25
  kubectl apply -f setup/
tasks:
  - title: New pods wait for ever
    text: |
      Since a backup of the control plane, every new pod stays `Pending`, although the nodes are almost empty. Repair the cluster.

      `ssh NODE` opens a shell on a node.
    goals:
      - title: The control plane is complete
        points: 3
        running: kube-scheduler
        wanted: a running kube-scheduler, with its manifest back in /etc/kubernetes/manifests
      - title: web has 2 ready pods, not pinned to a node
        points: 2
        object: deployment/web
        has:
          { spec: { replicas: 2, template: { spec: { nodeName: null } } }, status: { readyReplicas: 2, updatedReplicas: 2, replicas: 2 } }
        where: object.status.observedGeneration == object.metadata.generation
    hints:
      - when: { object: deployment/web, where: has(object.spec.template.spec.nodeName) }
        say: "`nodeName` gets these pods onto a node, but all others still wait. Find the component that should choose nodes."
        mistake: kubectl patch deployment web -p '{"spec":{"template":{"spec":{"nodeName":"node-1"}}}}'
      - when: { object: pod/kube-scheduler, namespace: kube-system }
        say: You applied the file, but only the scheduler could place that pod. The file belongs in the folder of static pods.
        mistake: ssh control-plane sudo cat /etc/kubernetes/kube-scheduler.yaml | kubectl apply -f -
      - when: { not: { object: node/control-plane, where: size(object.spec.taints) > 0 } }
        say: The workers have room, so that taint is not the cause. Click **Undo**. A pod that does not fit would have an event.
        mistake: kubectl taint node control-plane node-role.kubernetes.io/control-plane-
      - when: { not: { object: deployment/web } }
        say: You deleted the Deployment `web`, which must stay. Click **Undo**, and change it instead.
        mistake: kubectl delete deployment web
      - when: { requested: delete, resource: pods }
        say: The new pods wait, too. They have no events, so no scheduler has looked at them.
        mistake: kubectl delete pods -l app=web --wait=false
      - say: Compare `kubectl get pods -n kube-system` with the parts of a control plane.
      - say: Static pods come from `/etc/kubernetes/manifests` on the node `control-plane`. Look in the folder above it.
    solution: |
      # The pods have no events, so no scheduler has looked at them.
      kubectl describe pods -l app=web --show-events
      # The scheduler's pod is missing.
      kubectl get pods -n kube-system
      # Its manifest is one folder above the place where the kubelet looks.
      ssh control-plane ls /etc/kubernetes /etc/kubernetes/manifests
      ssh control-plane sudo mv /etc/kubernetes/kube-scheduler.yaml /etc/kubernetes/manifests/
    explanation: The kubelet found the file and started the scheduler, which placed all waiting pods.
    trace: { object: pods, labels: app=web }
review:
  - The file of the scheduler was moved out of `/etc/kubernetes/manifests`.
  - The kubelet ended that static pod.
  - No component chose nodes, so new pods stayed Pending without any event.
