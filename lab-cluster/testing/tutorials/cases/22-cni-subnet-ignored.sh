# Preset: kubeadm
# Right: host-local hands out addresses of the subnet in the file.
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
echo '{"cniVersion":"1.0.0","name":"own","plugins":[{"type":"bridge","bridge":"own0","isGateway":true,"ipam":{"type":"host-local","ranges":[[{"subnet":"10.77.0.0/24"}]]}}]}' > 05-own.conflist
scp 05-own.conflist node-1:/etc/cni/net.d/ && ssh node-1 systemctl restart containerd && sleep 30
kubectl run probe --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-1"}}' && sleep 30
address=$(kubectl get pod probe -o jsonpath='{.status.podIP}')
[[ $address == 10.77.0.* ]] || fail "the address is $address"
echo PASS
