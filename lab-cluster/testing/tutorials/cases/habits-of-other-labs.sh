# Preset: kubeadm
# Right: a note explains the node names, addresses and images that a course takes from its own lab.
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
says() { said=$(eval "$2" 2>&1); echo "$said" | grep -q "$1" || fail "$2: $said"; }
says 'this cluster has control-plane' 'ssh kube-worker-2 true'
says 'this cluster has control-plane' 'ssh control-plane kubectl cordon node01'
says 'preset cka' 'ssh node01 true'
says 'ssh control-plane' 'vagrant ssh'
says '^  7$' 'echo "[7]" | jq'
kubectl get node node77 2>&1 | grep kubelab && fail 'a name that no course uses'

kubectl apply -f - <<EOF
apiVersion: v1
kind: Pod
metadata: { name: shop, labels: { app: shop } }
spec:
  containers:
    - { name: web, image: nginx, livenessProbe: { httpGet: { path: /, port: 80 } } }
    - { name: api, image: shop/api, livenessProbe: { httpGet: { path: /alvie, port: 8080 } } }
EOF
says 'not know the image shop/api.*/alvie' 'kubectl describe pod shop'
echo "$said" | grep 'not know the image nginx' && fail 'a known image'
kubectl create deployment till --image=nginx --image=shop/till
says 'not know the image shop/till.*CPU' 'kubectl autoscale deployment till --max=2'
echo "$said" | grep 'not know the image nginx' && fail 'the load of a known image'

kubectl apply -f https://raw.githubusercontent.com/metallb/metallb/v0.15.2/config/manifests/metallb-native.yaml
sleep 20
kubectl apply -n metallb-system -f - <<EOF
apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata: { name: office }
spec: { addresses: [172.30.0.8/32] }
---
apiVersion: metallb.io/v1beta1
kind: L2Advertisement
metadata: { name: office }
EOF
kubectl expose pod shop --port 80 --type LoadBalancer
sleep 20
says 'only nodes and pods reach it' 'curl -s -m 2 172.30.0.8'
echo "$said" | grep -q 'preset cka' || fail 'the way to the address'
says 'Welcome to nginx' 'ssh control-plane curl -s -m 2 172.30.0.8'
echo PASS
