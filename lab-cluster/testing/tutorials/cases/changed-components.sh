# Preset: kubeadm
# Right: configz shows all settings, pods get a bundle of authorities, and a flag without an effect is named once.
# For the simulated terminal only, never for a real shell.
says() { said=$(eval "$2" 2>&1); echo "$said" | grep -q -e "$1" || { echo "FAIL: $2: $said"; failed=1; }; }
configz() { kubectl get --raw /api/v1/nodes/node-1/proxy/configz | jq -c ".kubeletconfig | [$1]"; }
says '"systemd",-1,null' 'configz .cgroupDriver,.podPidsLimit,.featureGates'
printf 'podPidsLimit: 77\nfeatureGates: {ImageVolume: true}\n' | ssh node-1 'cat >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'
sleep 3
says '77,{"ImageVolume":true},"2m0s",null' 'configz .podPidsLimit,.featureGates,.authentication.webhook.cacheTTL,.kind'
ssh control-plane <<'END'
cd /etc/kubernetes
cat pki/ca.crt pki/front-proxy-ca.crt > pki/both.crt
sed -i 's,--root-ca-file=.*,--root-ca-file=/etc/kubernetes/pki/both.crt\n    - --node-eviction-rate=2,' manifests/kube-controller-manager.yaml
END
sleep 60
kubectl __complete get no >/dev/null 2>&1
says 'without effect on kube-controller-manager: --node-eviction-rate$' 'kubectl get nodes'
says '^0$' 'kubectl get nodes 2>&1 | grep -c kubelab'
kubectl run client --image=nginx; sleep 10
ca=/var/run/secrets/kubernetes.io/serviceaccount/ca.crt
says '^2$' "kubectl exec client -- grep -c BEGIN $ca"
says '^ok' "kubectl exec client -- curl -sS --cacert $ca https://kubernetes/healthz"
[ -z "$failed" ] && echo PASS
