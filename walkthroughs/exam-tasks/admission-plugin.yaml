title: Switch an admission plugin on
items: [ckad/access, cka/kubeadm]
lesson: admission
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
start: |
  kubectl create namespace <namespace>
text: |
  `ssh control-plane` opens a shell on the control plane.

  1. Write the admission plugins that the API server's manifest enables now to `/opt/answers/plugins.txt`, on your own computer.
  2. Also enable the plugin `AlwaysPullImages`.
  3. Then create the Pod `<app>` with the image `nginx:1.27` in the namespace `<namespace>`.
goals:
  - title: The file names the plugin
    points: 1
    file: /opt/answers/plugins.txt
    contains: NodeRestriction
    lacks: AlwaysPullImages
  - title: Both plugins are on
    points: 3
    all:
      - run: |
          kubectl run probe --image=nginx:1.27 --image-pull-policy=Never --dry-run=server -o jsonpath='{.spec.containers[0].imagePullPolicy}'
        is: Always
        about: the imagePullPolicy that the API server gives a new pod which asks for Never
      - run: ssh -n control-plane sudo cat /etc/kubernetes/manifests/kube-apiserver.yaml | awk '!/^ *#/ && /enable-admission-plugins/'
        about: --enable-admission-plugins in the manifest of the API server
        contains: NodeRestriction
  - title: The pod was created after the change, so it always pulls its image
    points: 1
    object: pod/<app>
    namespace: <namespace>
    has: { spec: { containers: [{ image: nginx:1.27, imagePullPolicy: Always }] } }
solution: |
  ssh control-plane sudo grep enable-admission-plugins /etc/kubernetes/manifests/kube-apiserver.yaml | cut -d= -f2 > /opt/answers/plugins.txt
  ssh control-plane sudo vi /etc/kubernetes/manifests/kube-apiserver.yaml <<'DIFF'
  -- --enable-admission-plugins=NodeRestriction
  +- --enable-admission-plugins=NodeRestriction,AlwaysPullImages
  DIFF
  # The kubelet replaces the API server within a minute.
  sleep 45
  until kubectl get --raw /readyz; do sleep 5; done
  kubectl -n <namespace> run <app> --image=nginx:1.27
explanation: |
  This plugin changes each new pod, whatever its manifest says. Pods that exist already stay as they are.
