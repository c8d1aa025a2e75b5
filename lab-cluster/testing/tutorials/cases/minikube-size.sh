# Preset: managed
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
export KUBELAB_YES=1
sizes() { kubectl get nodes -o jsonpath='{range .items[*]}{.status.allocatable.cpu} {.status.allocatable.memory},{end}'; }
for flag in --cpus=1 --cpus=2.5 --cpus=9999 --memory=4 --memory=1g --memory=lots --memory=-4g; do
  minikube start $flag 2>&1 | grep -e "${flag%=*} takes" || fail "$flag"
done

minikube start --cpus 2 --memory 3000
minikube node add
kubectl wait --for=condition=Ready nodes --all
[ "$(sizes)" = '2 3000Mi,2 3000Mi,' ] || fail "the chosen size: $(sizes)"
[ "$(minikube ssh -- nproc | tr -d '\r')" = 2 ] || fail 'the CPUs that a login sees'
kubectl run small --image=busybox -- sleep 999
kubectl run large --image=busybox --overrides='{"spec":{"containers":[{"name":"large","image":"nginx","resources":{"requests":{"cpu":"3"}}}]}}'
sleep 30
kubectl exec small -- grep 'MemTotal: *3072000 kB' /proc/meminfo || fail 'the memory that a container sees'
kubectl describe pod large | grep 'Insufficient cpu' || fail 'a pod that is larger than the nodes'
minikube start --cpus 8 2>&1 | grep 'existing cluster ignores --cpus' || fail 'a second start'

minikube delete
[ "$(sizes)" = '4 8Gi,4 8Gi,4 8Gi,' ] || fail 'the usual size after the deletion'
minikube start --cpus max --memory 16g
[ "$(sizes)" = '4 16Gi,' ] || fail 'a larger node'
echo PASS
