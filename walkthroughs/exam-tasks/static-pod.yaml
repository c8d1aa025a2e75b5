title: Run a static pod, and remove another
items: [cka/kubeadm]
lesson: kubelet
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  other: app
  word: token
  node: [node-1, node-2]
  peer: [node-1, node-2]
  folder: [/etc/kubelet.d, /srv/pods, /opt/static]
start: |
  kubectl create namespace <namespace>
  ssh <peer> 'mkdir -p <folder> && sed -i "s,^staticPodPath:.*,staticPodPath: <folder>," /var/lib/kubelet/config.yaml'
  kubectl run <other> -n <namespace> --image=httpd:2.4 --dry-run=client -o yaml | ssh <peer> 'cat > <folder>/<word>.yaml; systemctl restart kubelet'
  sleep 30
text: |
  1. Let the kubelet of `<node>` run the static pod `<app>` in the namespace `<namespace>`, with the image `nginx:1.27` and a CPU
     request of `20m`.
  2. The Pod `<other>-<peer>` in that namespace comes back whenever it is deleted. Remove it for good.

  `ssh NODE` opens a shell on a node.
goals:
  - title: The static pod runs
    points: 3
    object: pod/<app>-<node>
    namespace: <namespace>
    has:
      metadata: { annotations: { kubernetes.io/config.source: file } }
      spec: { containers: [{ image: nginx:1.27, resources: { requests: { cpu: 20m } } }] }
    condition: Ready
  - title: The other pod is gone, and its node works
    points: 2
    all:
      - not: { object: pod/<other>-<peer>, namespace: <namespace> }
        wanted: its manifest moved out of the kubelet's staticPodPath
      - { unit: kubelet, node: <peer> }
      - run: ssh -n <peer> sudo crictl ps -q --name <other>
        about: the containers of <other> that still run on <peer>
        is: ""
solution: |
  ssh <node> sudo tee /etc/kubernetes/manifests/<app>.yaml <<'END'
  apiVersion: v1
  kind: Pod
  metadata: { name: <app>, namespace: <namespace> }
  spec:
    containers:
      - name: web
        image: nginx:1.27
        resources: { requests: { cpu: 20m } }
  END
  # The other kubelet reads its static pods from a different folder.
  ssh <peer> sudo grep staticPodPath /var/lib/kubelet/config.yaml
  ssh <peer> sudo grep -rl <other> <folder>
  ssh <peer> sudo rm <folder>/<word>.yaml
explanation: |
  The API shows only a mirror of a static pod. The pod itself follows its file, in the folder that `staticPodPath` names on that node.
earlier:
  0.7.0:
    goals[1].all[0]: { object: pod/<other>-<peer>, namespace: <namespace>, count: 0 }
