# Preset: kubeadm
# Right: what the simulation lacks gets a note. A name on no list gets a general one. What a real image lacks gets only the real error.
# For the simulated terminal only, never for a real shell.
result=PASS
says() { ! said=$(eval "$2" 2>&1) && [[ $said == *"$1"* ]] || { echo "$2: $said"; result=FAIL; }; }
only() { says "$@"; [[ $said != *kubelab* ]] || { echo "$2: $said"; result=FAIL; }; }
kubectl run known --image=nginx:1.27
kubectl run unknown --image=shop/api:1
kubectl wait --for=condition=Ready pod --all --timeout=90s

says 'k3d is not simulated' 'k3d cluster create'
says 'make is not simulated' 'sudo make install'
says 'gcloud is not simulated' 'echo a | xargs gcloud'
says 'tput is not simulated' 'tput bold'
says 'if the name kubetcl is right' 'kubetcl get pods'
says 'Did you mean' 'kubectl gte pods'
says 'if cert is a plugin' 'kubectl cert'
only 'unknown flag' 'kubectl get pods --wacth'
only '' 'command -v brew'
says 'if the name rakkess is right' 'rakkess'
says 'if the name numactl is right' 'ssh node-1 numactl'
for line in 'cat /etc/kubernetes/admin.conf' 'cd /etc/kubernetes/manifests' 'ls /var/lib/kubelet/' 'echo a > /etc/sysctl.d/k8s.conf' \
  'kubectl apply -f /etc/kubernetes/manifests/etcd.yaml' 'cp /etc/kubernetes/admin.conf .' 'kubectl --kubeconfig /etc/kubernetes/admin.conf get pods' \
  'openssl x509 -in /etc/kubernetes/pki/ca.crt' 'sudo vi /etc/kubernetes/manifests/etcd.yaml' '! iptables-save' \
  'ps aux | grep kube-apiserver >/dev/null; false' 'pgrep kubelet'; do
  says 'ssh control-plane' "$line"
done
only '' 'echo a | grep kubelet'
only 'No such file' 'cat /etc/kubernets/admin.conf'

says 'tcpdump is not simulated' 'ssh node-1 sudo tcpdump'
says 'the computer has' 'ssh node-1 kustomize version'
only 'command not found' 'ssh node-1 docker ps'
says 'does not simulate the option --verify' 'ssh node-1 journalctl --verify'
says 'if the real journalctl has the option --folow' 'ssh node-1 journalctl --folow'
says 'does not simulate the option --no-upgrade' 'ssh node-1 apt-get install --no-upgrade jq'
says 'package nfs-common is not simulated' 'ssh node-1 apt-get install -y nfs-common'
says 'If the name kubaedm is right' 'ssh node-1 apt-get install -y kubaedm'

says 'unknown whether it has /app/main.js' 'kubectl exec unknown -- cat /app/main.js'
says 'unknown whether it has migrate' 'kubectl exec unknown -- migrate'
says 'unknown whether it has migrate' 'kubectl exec unknown -- sh -c migrate'
says 'this list lacks them' '! kubectl exec unknown -- ls /'
only 'No such file' 'kubectl exec unknown -- cat /tmp/none'
only 'not found' 'kubectl exec unknown -- crul'
only 'No such file' 'kubectl exec known -- cat /app/main.js'
only 'not found' 'kubectl exec known -- sh -c make'
for line in 'test -f /app/main.js' 'sh -c "[ -d /app/main.js ]"' 'bash -c "[[ -e /app/main.js ]]"'; do
  says 'unknown whether it has /app/main.js' "kubectl exec unknown -- $line"
done
only '' 'kubectl exec unknown -- sh -c "[ -f /tmp/none ] || [ -f /etc ] || [ -z /app ]"'
only '' 'kubectl exec known -- test -f /app/main.js'

for line in 'ssh root@controlplane' 'scp /etc/hosts node01:/tmp' 'kubectl drain node01' 'kubectl describe node/controlplane'; do
  says 'this cluster has control-plane' "$line"
done
says 'unknown command: docker biuld' 'docker biuld .'
says $'unknown flag: --nmae\nkubelab: if the real' 'docker run --nmae web nginx'
says $'unknown flag: --nmae\nkubelab: if the real' 'podman run --nmae web nginx'
says 'does not simulate' 'podman run --replace nginx'
says 'not logged in to docker.io: that login is not simulated' '! docker login -u a -p b >/dev/null'
says 'Not logged in' '! docker logout'
says 'option -M, so it has no effect' '! ps -eM'
only '\_ ps' '! ps -e --forest'
only 'PID' '! ps auxww | grep ^USER'
image=docker.io/library/busybox:1.36
says 'option --platform here' "! ssh node-1 ctr image pull --platform linux/arm64 $image"
says 'not defined: --quite' 'ssh node-1 ctr image ls --quite'
only "<$image>" '! echo "<$(ssh node-1 ctr image ls -q)>"'
only 'a -n b' "! ssh node-1 ctr run --rm $image once echo a -n b"
echo $result
