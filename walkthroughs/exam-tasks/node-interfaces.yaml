title: Find the runtime and the network plugin of a node
items: [cka/interfaces]
lesson: kubelet
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  colour: colour
  node: [node-1, node-2]
start: |
  kubectl create namespace <namespace>
text: |
  On the node `<node>`, which you reach with `ssh <node>`:

  1. Find the endpoint at which the kubelet calls the container runtime. Write it to `/opt/answers/runtime.txt` on your own computer.
  2. Find the file that configures the network plugin. Write its full path to `/opt/answers/cni.txt`.
  3. Create the RuntimeClass `<colour>` for the handler `runc`. Run the Pod `<app>` with it and the image `nginx:1.27`, in the
     namespace `<namespace>`.
goals:
  - title: The file has the endpoint of the runtime
    points: 1
    file: /opt/answers/runtime.txt
    is: /run/containerd/containerd.sock
    ignore: ^(unix://)?(/var)?
  - title: The file has the path of the configuration
    points: 1
    file: /opt/answers/cni.txt
    sameAs: ssh -n <node> 'ls /etc/cni/net.d/*.conf* | head -1'
  - title: The pod runs with the class
    points: 2
    all:
      - { object: runtimeclass/<colour>, has: { handler: runc } }
      - { object: pod/<app>, namespace: <namespace>, has: { spec: { runtimeClassName: <colour> } }, condition: Ready }
      - { containerOf: pod/<app>, namespace: <namespace>, image: nginx:1.27 }
solution: |
  ssh <node> sudo grep containerRuntimeEndpoint /var/lib/kubelet/config.yaml | awk '{ print $2 }' > /opt/answers/runtime.txt
  ssh <node> 'ls /etc/cni/net.d/*.conf*' | head -1 > /opt/answers/cni.txt
  kubectl apply -f - <<'END'
  apiVersion: node.k8s.io/v1
  kind: RuntimeClass
  metadata: { name: <colour> }
  handler: runc
  END
  kubectl -n <namespace> run <app> --image=nginx:1.27 --overrides='{"spec":{"runtimeClassName":"<colour>"}}'
explanation: |
  The kubelet calls the runtime through the CRI socket. The runtime calls the plugin that the first file in `/etc/cni/net.d` names.
