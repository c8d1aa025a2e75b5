# Preset: cka
# Right: the names, the storage and the addresses of a two-node CKA lab work as typed.
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
says() { said=$(eval "$2" 2>&1); echo "$said" | grep -q "$1" || fail "$2: $said"; }
says '^node/controlplane node/node01$' 'echo $(kubectl get nodes -o name)'
says '^node01$' 'ssh controlplane ssh node01 hostname'
says Running 'ssh controlplane kubectl get pod -n kube-system etcd-controlplane'
says kube-apiserver 'crictl ps'
says 'local-path (default)' 'kubectl get storageclass'

kubectl apply -f - 2>&1 <<EOF | grep kubelab && fail 'a note on names that exist'
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec: { storageClassName: local-path, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
---
apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
spec:
  nodeSelector: { kubernetes.io/hostname: node01 }
  containers: [{ name: web, image: nginx, volumeMounts: [{ name: data, mountPath: /data }] }]
  volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
EOF
kubectl wait pod/web --for=condition=Ready --timeout=60s || fail 'the pod'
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
kubectl expose pod web --port 80 --type LoadBalancer
sleep 20
targets=$(kubectl get service web -o jsonpath='{.spec.clusterIP} localhost:{..nodePort} node01:{..nodePort}')
for target in 172.30.0.8 $targets $(kubectl get pod web -o jsonpath='{.status.podIP}'); do
  says 'Welcome to nginx' "curl -s -m 2 $target"
done
says 'only nodes and pods reach it. This terminal connects from controlplane' 'curl -s 172.30.0.8'
says '(7)' 'curl -m 2 localhost:8080'
echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: closed}, spec: {podSelector: {}}}' | yq -P | kubectl apply -f -
sleep 2
says '(28)' 'curl -m 2 172.30.0.8'

says 'kubelab worker add' 'ssh node02 true'
kubelab worker add
says '^node02$' 'ssh node02 hostname'
kubectl apply -f https://raw.githubusercontent.com/rancher/local-path-provisioner/v0.0.32/deploy/local-path-storage.yaml || fail 'Rancher'
echo PASS
