# Preset: managed
# minikube keeps a used cluster until the user agrees. Its images, tunnel, storage and nodes act on the simulation.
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
kubectl create configmap mine
shows 'including configmap/mine\. .*--yes' minikube start
shows 'nothing was deleted' minikube delete --all
shows 'node-1 stands in' minikube ip
shows 'from 1 to 20' minikube start --yes --nodes 0
shows 'taken by another' minikube start --yes -p router
shows 'not simulated. Use 1.34' minikube start --yes --kubernetes-version=v2
kubectl get configmap mine || fail 'the cluster was discarded'
shows '--driver is not simulated' minikube start --yes -p demo2 --driver=docker --memory 4g --kubernetes-version=v1.35.0
shows 'Add -p demo2' minikube ip
minikube profile demo2
shows '^demo2 +Ready .*v1.35.0' minikube kubectl -- get nodes -o wide
shows 'not simulated: copy' minikube mount .:/data
shows 'not simulated: run "minikube tunnel"' minikube addons enable metallb

echo 'FROM nginx:1.27' > Dockerfile
docker build -q -t absent:1 -t loaded:1 . && minikube image load loaded:1
(eval $(minikube docker-env) && docker build -q -t direct:1 . && shows direct docker images) || fail docker-env
minikube image build -t built:1 .
shows docker.io/library/built:1 minikube image ls
for name in absent loaded direct built; do kubectl run $name --image=$name:1 --image-pull-policy=Never; done
kubectl wait --for=condition=Ready pod/loaded pod/direct pod/built || fail 'the images'
shows ErrImageNeverPull kubectl get pod absent

kubectl expose pod loaded --type=LoadBalancer --port=8080 --target-port=80
shows 'Run "minikube tunnel"' kubelab why service/loaded
minikube tunnel &
sleep 3
address=$(kubectl get service loaded -o jsonpath='{.status.loadBalancer.ingress[0].ip}')
shows '200 OK' curl -sSI "$address:8080"
shows '200 OK' curl -sSI localhost:8080
kill $! && sleep 2
shows '<pending>' kubectl get service loaded
shows 'timed out|Timeout' curl -sS -m 2 "$address:8080"

kubectl create -f - <<< $'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: deny}\nspec: {podSelector: {}}' && sleep 3
shows '200 OK' kubectl exec direct -- curl -sSI -m 2 loaded:8080

claim data ReadWriteMany && sleep 2
shows 'Bound .* standard' kubectl get pvc
user data && kubectl wait --for=condition=Ready pod/data && kubectl exec data -- sh -c 'echo kept > /v/note'
minikube stop && minikube start && sleep 20
shows kept kubectl exec data -- cat /v/note
shows kept minikube ssh -- cat /tmp/hostpath-provisioner/default/data/note
kubectl delete pod/data pvc/data && sleep 5
shows 'No resources' kubectl get pv
shows 'No such file' minikube ssh 'ls /tmp/hostpath-provisioner/default/data'

minikube node add
shows '^demo2-m02$' minikube ssh -n m02 hostname
minikube node delete m02 && sleep 2
shows NotFound kubectl get node demo2-m02
shows 'nothing has changed' minikube delete
kubectl port-forward pod/loaded 8080:80 &
sleep 1
KUBELAB_YES=1 minikube delete
sleep 1 && kill $! && fail 'a port-forward outlives its cluster'
shows 'node-1 .*v1.34' kubectl get nodes
echo PASS
