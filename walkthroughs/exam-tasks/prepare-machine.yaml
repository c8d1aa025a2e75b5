title: Prepare the kernel of a machine for Kubernetes
items: [cka/prepare-machines]
lesson: kubeadm
minutes: 6
values:
  node: [node-1, node-2]
  connections: [131072, 262144, 524288]
cluster: { kubernetes: "1.37", preset: bare, workers: 2 }
start: |
  ssh <node> systemctl disable kubelet
text: |
  Prepare the machine `<node>` for kubeadm. `ssh <node>` opens a shell there. Each setting must hold now and after a reboot.

  1. Load the kernel modules `overlay` and `br_netfilter`.
  2. Set `net.ipv4.ip_forward` and `net.bridge.bridge-nf-call-iptables` to `1`, and `fs.inotify.max_user_watches` to `<connections>`.
  3. Let the kubelet start with the machine.
goals:
  - title: The modules are loaded, also after a reboot
    points: 2
    all:
      - run: ssh -n <node> lsmod
        contains: [overlay, br_netfilter]
        about: the loaded modules of <node>
      - run: ssh -n <node> 'cat /etc/modules /etc/modules-load.d/*.conf /usr/lib/modules-load.d/*.conf; true' | awk 'NF == 1 && !/^ *[#;]/'
        contains: [overlay, br_netfilter]
        about: the modules in /etc/modules-load.d/*.conf, one on each line
  - title: The settings hold now
    points: 2
    run: ssh -n <node> sysctl net.ipv4.ip_forward net.bridge.bridge-nf-call-iptables fs.inotify.max_user_watches
    is: [net.ipv4.ip_forward = 1, net.bridge.bridge-nf-call-iptables = 1, fs.inotify.max_user_watches = <connections>]
    about: the settings of the running kernel
  - title: They are in a file that the boot reads
    points: 1
    run: ssh -n <node> 'cat /etc/sysctl.conf /etc/sysctl.d/*.conf; true' | tr -d ' \t' | tr / . | awk '!/^[#;]/'
    contains: [net.ipv4.ip_forward=1, net.bridge.bridge-nf-call-iptables=1, fs.inotify.max_user_watches=<connections>]
    about: the settings in /etc/sysctl.conf and /etc/sysctl.d/*.conf
  - title: The kubelet is enabled
    points: 1
    unit: kubelet
    node: <node>
    enabled: true
solution: |
  ssh <node> sudo vi /etc/modules-load.d/kubernetes.conf <<'DIFF'
  +overlay
  +br_netfilter
  DIFF
  ssh <node> sudo modprobe -a overlay br_netfilter
  ssh <node> sudo vi /etc/sysctl.d/kubernetes.conf <<'DIFF'
  +net.ipv4.ip_forward = 1
  +net.bridge.bridge-nf-call-iptables = 1
  +fs.inotify.max_user_watches = <connections>
  DIFF
  ssh <node> sudo sysctl --system
  ssh <node> sudo systemctl enable kubelet
explanation: |
  `modprobe` and `sysctl -w` last until the next boot; the files in `/etc` last. The settings for bridges exist only while
  `br_netfilter` is loaded.
