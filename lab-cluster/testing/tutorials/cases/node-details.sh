# Right: a node answers questions about its cgroups, and names what it does not simulate.
# For the simulated terminal only, never for a real shell.
says() { said=$(eval "$2" 2>&1); echo "$said" | grep -q -e "$1" || { echo "FAIL: $2: $said"; failed=1; }; }
says '^cgroup2fs$' 'ssh node-1 stat --file-system -c %T /sys/fs/cgroup'
says 'simulates only' 'ssh node-1 stat -f /'
sandbox=$(ssh node-1 crictl pods --name kube-proxy -q)
says "cgroupsPath.*kubepods-.*slice:cri-containerd:$sandbox" "ssh node-1 crictl inspectp -o=yaml $sandbox"
says 'not simulated' 'ssh node-1 cat /sys/fs/cgroup/kubepods.slice/cpu.max'
says 'not simulated' 'ssh node-1 cryptsetup status vault'
says 'manifests/etcd.yaml' 'ssh node-1 etcd --name spare'
says 'up to 256 MiB' 'ssh node-2 "fallocate -l 1G /big; rm /big"'
ssh node-1 'echo "serverTLSBootstrap: true" >> /var/lib/kubelet/config.yaml'
says 'not simulated.*serverTLSBootstrap' 'ssh node-1 systemctl restart kubelet'
says '^$' 'sleep 5; ssh node-1 systemctl restart kubelet'
[ -z "$failed" ] && echo PASS
