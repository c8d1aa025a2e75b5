kind: drill
title: Only two of three
chapter: Cluster configuration and access
exams: [CKA]
summary: The cluster works, but its load balancer has only two servers.
lesson: high-availability
docs:
  title: Create static Pods
  url: https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/
minutes: 7
picture: cluster
cluster: { kubernetes: latest, preset: stacked, workers: 1 }
start: |
  file=/etc/kubernetes/manifests/kube-apiserver.yaml
  ssh control-plane-2 mv $file /tmp/edited.yaml
  sleep 10
  ssh control-plane-2 "sed -i 's,kind: Pod,kind: Pood,' /tmp/edited.yaml; mv /tmp/edited.yaml $file"
  sleep 20
tasks:
  - title: Only two of three
    text: |
      Since an upgrade by hand, the load balancer of the control plane reports only two healthy servers of three.

      Bring the third one back, on the same node. `ssh NODE` opens a shell on a node.
    goals:
      - title: All three nodes run their server
        points: 3
        all:
          - running: kube-apiserver/control-plane
          - running: kube-apiserver/control-plane-2
          - running: kube-apiserver/control-plane-3
      - title: The Service kubernetes has three addresses
        points: 2
        all:
          - running: kube-apiserver/control-plane-2
          - object: pod/kube-apiserver-control-plane-2
            namespace: kube-system
            has: { spec: { containers: [{ command: [--advertise-address=10.0.0.11] }] } }
          - { object: endpointslice/kubernetes, where: size(object.endpoints) == 3 }
        wanted: three running API servers, each with its own address
    hints:
      - when: { printed: "joins the control plane|leaves the control plane" }
        say: The node and its member of etcd are healthy, and need no replacement. Click **Undo**, and repair the one server.
        mistake: kubelab control-plane remove control-plane-2
      - when: { requested: delete, resource: pods }
        say: That deleted only the mirror of a healthy static pod. Look for the pod that is missing.
        mistake: kubectl delete pod -n kube-system kube-apiserver-control-plane-3 --wait=false
      - when: { printed: "is in a container|no component is named" }
        say: The kubelet starts this process, from a file. Find out why it does not.
        mistake: kubelab component kube-apiserver/control-plane-2 start
      - when: { requested: any, resource: pods, name: kube-apiserver-control-plane-2, code: 404 }
        say: The kubelet has not created this pod, so it has no log and no events. Read the kubelet's log on that node.
        mistake: kubectl logs -n kube-system kube-apiserver-control-plane-2
      - when: { fault: switch-off }
        say: That also stops a member of etcd, and the cause is on the disk. Switch the machine on again.
        mistake: kubelab machine control-plane-2 off
      - say: Find the node without a pod in `kubectl get pods -n kube-system -l component=kube-apiserver`. Run `journalctl -u kubelet` there.
      - say: Compare the first lines of `/etc/kubernetes/manifests/kube-apiserver.yaml` on two nodes.
    solution: |
      # control-plane-2 has no API server.
      kubectl get pods -n kube-system -l component=kube-apiserver
      # Its kubelet cannot read a pod from the manifest. In the file, the kind is misspelt.
      ssh control-plane-2 sudo journalctl -u kubelet | grep kube-apiserver.yaml
      ssh control-plane-2 sudo vi /etc/kubernetes/manifests/kube-apiserver.yaml <<'DIFF'
      -kind: Pood
      +kind: Pod
      DIFF
    explanation: The kubelet started the server from the corrected file. When `/readyz` succeeded, the load balancer sent it connections again.
review:
  - On `control-plane-2`, the manifest of the API server had a typing error in its `kind`.
  - The kubelet could not read a pod from it, so it did not start the server again. Only its log said so.
  - The load balancer used the other two servers, so the cluster kept working.
earlier:
  0.7.0:
    tasks[0].goals[1].all[1]: null
