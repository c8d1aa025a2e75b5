title: Install a runtime's adapter and a chosen version of Kubernetes
items: [cka/prepare-machines, cka/interfaces]
lesson: kubeadm
minutes: 7
values:
  node: [node-1, node-2]
  patch: 0..2
cluster: { kubernetes: "1.37", preset: bare, workers: 2 }
start: |
  ssh <node> 'apt-get update && cd /root && apt-get download cri-dockerd && mv cri-dockerd*.deb cri-dockerd.deb &&
    apt-get remove -y kubeadm kubelet kubectl'
text: |
  Prepare the machine `<node>`. `ssh <node>` opens a shell there.

  1. Install the package `/root/cri-dockerd.deb`. Its service `cri-docker` must run now and after a reboot.
  2. Install kubeadm, kubelet and kubectl in the version `1.37.<patch>`. The repository is set up.
  3. Keep these three packages from being upgraded by accident.
goals:
  - title: The service runs, and is enabled
    points: 2
    unit: cri-docker
    node: <node>
    active: true
    enabled: true
  - title: The packages have the version
    points: 2
    run: ssh -n <node> dpkg -l kubeadm kubectl kubelet | awk '/^.i / { print $2, $3 }'
    is: [kubeadm 1.37.<patch>-1.1, kubectl 1.37.<patch>-1.1, kubelet 1.37.<patch>-1.1]
    about: the installed packages on <node>
  - title: They are on hold
    points: 1
    run: ssh -n <node> apt-mark showhold
    contains: [kubeadm, kubectl, kubelet]
    about: the packages that are on hold on <node>
solution: |
  ssh <node> 'sudo dpkg -i /root/cri-dockerd.deb && sudo systemctl enable --now cri-docker'
  ssh <node> 'sudo apt-get update && apt-cache madison kubeadm'
  ssh <node> sudo apt-get install -y kubeadm=1.37.<patch>-1.1 kubelet=1.37.<patch>-1.1 kubectl=1.37.<patch>-1.1
  ssh <node> sudo apt-mark hold kubeadm kubelet kubectl
explanation: |
  `apt-cache madison` shows the exact versions of a package. A hold matters, because a kubelet must never be newer than its API server.
