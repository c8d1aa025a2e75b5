title: Install cri-dockerd, and tune the kernel for it
items: [cka/interfaces, cka/prepare-machines]
lesson: kubeadm
minutes: 7
values:
  node: [node-1, node-2]
  connections: [196608, 262144, 524288]
cluster: { kubernetes: "1.37", preset: bare, workers: 2 }
start: |
  ssh <node> 'cd /opt && apt-get download cri-dockerd && mv cri-dockerd*.deb cri-dockerd.deb &&
    printf "br_netfilter\nnf_conntrack\n" > /etc/modules-load.d/containers.conf && modprobe -a br_netfilter nf_conntrack &&
    sysctl -w net.bridge.bridge-nf-call-iptables=0'
text: |
  The machine `<node>` will run its pods with Docker Engine. `ssh <node>` opens a shell there. The kernel modules are loaded already.
  All of this must hold now and after a reboot:

  1. The package `/opt/cri-dockerd.deb` is installed, and its service `cri-docker` runs.
  2. `net.ipv4.ip_forward` and `net.bridge.bridge-nf-call-iptables` are `1`.
  3. `net.netfilter.nf_conntrack_max` is `<connections>`.
goals:
  - title: The package's service runs, and is enabled
    points: 2
    all:
      - run: ssh -n <node> dpkg -s cri-dockerd
        contains: ok installed
        about: the state of the package cri-dockerd
        failed: The package cri-dockerd is not installed on <node>.
      - { unit: cri-docker, node: <node>, active: true, enabled: true }
  - title: The settings hold now
    points: 2
    run: ssh -n <node> sysctl net.ipv4.ip_forward net.bridge.bridge-nf-call-iptables net.netfilter.nf_conntrack_max
    is: [net.ipv4.ip_forward = 1, net.bridge.bridge-nf-call-iptables = 1, net.netfilter.nf_conntrack_max = <connections>]
    about: the settings of the running kernel
  - title: They are in a file that the boot reads
    points: 1
    run: |
      ssh -n <node> 'for file in /etc/sysctl.d/*.conf /etc/sysctl.conf; do cat $file; echo; done' | tr -d ' \t' | tr / . |
        awk -F= '/^net.*(ip_forward|call-iptables|conntrack_max)=/ { last[$1] = $0 } END { for (key in last) print last[key] }'
    is: [net.ipv4.ip_forward=1, net.bridge.bridge-nf-call-iptables=1, net.netfilter.nf_conntrack_max=<connections>]
    anyOrder: true
    about: these settings in /etc/sysctl.d/*.conf and /etc/sysctl.conf
solution: |
  ssh <node> sudo dpkg -i /opt/cri-dockerd.deb
  ssh <node> sudo systemctl enable --now cri-docker
  ssh <node> sudo vi /etc/sysctl.d/kubernetes.conf <<'DIFF'
  +net.ipv4.ip_forward = 1
  +net.bridge.bridge-nf-call-iptables = 1
  +net.netfilter.nf_conntrack_max = <connections>
  DIFF
  ssh <node> sudo sysctl --system
explanation: |
  The kubelet uses the Container Runtime Interface (CRI), and cri-dockerd translates it for Docker Engine. Here the package is a stand-in
  that serves no kubelet. A file in `/etc/sysctl.d` takes effect at the next boot, or at once with `sysctl --system`.
