# Preset: managed
# kind's configuration gives the nodes their roles, labels and ports, and docker reaches them as containers.
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
# shows PATTERN COMMAND…: the output has the pattern.
shows() { local text; text=$("${@:2}" 2>&1); echo "$text"; grep -Eq -- "$1" <<< "$text" || fail "${*:2} does not show $1"; }
claim() { kubectl create -f - <<< "apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: $1}
spec: {accessModes: [$2], resources: {requests: {storage: 1Gi}}}"; }
user() {
  kubectl run "$1" --image=busybox --overrides='{"spec": {"securityContext": {"runAsUser": 1000}, "volumes": [{"name": "v", "persistentVolumeClaim": {"claimName": "'$1'"}}],
    "containers": [{"name": "c", "image": "busybox", "command": ["sleep", "1d"], "volumeMounts": [{"name": "v", "mountPath": "/v"}]}]}}'
}
shows 'networking.podSubnet and nodes.2..extraMounts are not simulated' kind create cluster --config=- <<END
kind: Cluster
apiVersion: kind.x-k8s.io/v1alpha4
name: shop
networking: {podSubnet: 10.9.0.0/16}
nodes:
- role: control-plane
  extraPortMappings: [{containerPort: 80, hostPort: 8000}]
- role: worker
  labels: {tier: front}
  extraPortMappings: [{containerPort: 30080, hostPort: 8001}]
- role: worker
  extraMounts: []
END
shows '^shop$' kind get clusters
shows '^shop-worker2$' kind get nodes --name shop
shows 'is running' kubectl cluster-info --context kind-shop
shows '^shop-worker +Ready' kubectl get nodes -l tier=front
shows NoSchedule kubectl get node shop-control-plane -o jsonpath='{.spec.taints}'
shows 'needs one of' kind create clustr
shows 'already exist' kind create cluster -n shop
shows '8000->80/tcp +shop-control-plane' docker ps
shows etcd.yaml docker exec -it shop-control-plane ls /etc/kubernetes/manifests

echo 'FROM nginx:1.27' > Dockerfile && docker build -q -t site:1 .
docker cp Dockerfile shop-worker:/copy
shows FROM docker exec shop-worker cat copy
shows 'Add --name shop' kind load docker-image site:1
shows 'not present locally' kind load docker-image site:2 --name shop
kind load docker-image site:1 --name shop
kubectl create deployment site --image=site:1 && kubectl create service nodeport site --tcp=80 --node-port=30080
kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider/kind/deploy.yaml
kubectl create ingress site --rule='/*=site:80'
claim data ReadWriteOnce && claim shared ReadWriteMany && user shared && sleep 30
shows '200 OK' curl -sSI localhost:8001
shows '200 OK' curl -sSI localhost:8000
shows localhost kubectl get ingress
shows 'Pending .*standard' kubectl get pvc data
shows 'only supports ReadWriteOnce' kubectl describe pvc shared
user data && kubectl wait --for=condition=Ready pod/data && kubectl exec data -- touch /v/note || fail 'the volume'
docker stop shop-worker2 && sleep 60
shows NotReady kubectl get node shop-worker2
shows 'nothing has changed' kind delete cluster --name shop

kind create cluster --yes --config <(printf 'kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\nnodes: [{}, {}, {}]')
shows 'not found' kubectl config get-contexts kind-shop
docker stop kind-control-plane && sleep 30
shows 'kind-control-plane3 +Ready' kubectl get nodes
kind delete cluster || fail 'the deletion of an empty cluster'
shows 'No kind clusters' kind get clusters
echo PASS
