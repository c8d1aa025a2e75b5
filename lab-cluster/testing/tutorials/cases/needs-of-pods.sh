# Right: a pod's own limit binds its container, a driver logs its claims, and a missing platform is named.
# For the simulated terminal only, never for a real shell.
says() { said=$(eval "$2" 2>&1); echo "$said" | grep -q -e "$1" || { echo "FAIL: $2: $said"; failed=1; }; }
pod() { kubectl run $1 --image=nginx --overrides="{\"spec\": {$2}}"; }
says 'windows nodes are not simulated' "pod other '\"nodeSelector\": {\"kubernetes.io/os\": \"windows\"}'"
says 'IPv6 and dual-stack are not simulated' 'kubectl create service clusterip six --tcp=80 --clusterip=fd00::5'
pod small '"resources": {"limits": {"cpu": "300m"}}'
kubectl create namespace dra-tutorial
for part in deviceclass serviceaccount clusterrole clusterrolebinding priorityclass daemonset; do
  kubectl apply -f https://k8s.io/examples/dra/driver-install/$part.yaml
done
kubectl apply -f - <<END
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: {name: card}
spec: {devices: {requests: [{name: one, exactly: {deviceClassName: gpu.example.com}}]}}
END
for name in first second; do pod $name '"resourceClaims": [{"name": "gpu", "resourceClaimName": "card"}]'; done
sleep 30
says '^30000 100000' 'kubectl exec small -- cat /sys/fs/cgroup/cpu.max'
log() { kubectl logs -n dra-tutorial -l app.kubernetes.io/name=dra-example-driver; }
says 'prepared gpu-0 .* card' log
says '^0$' 'kubectl delete pod first; log | grep -c Unprepare'
says '^1$' 'kubectl delete pod second; log | grep -c Unprepare'
apt-get install bash-completion || failed=1
[ -z "$failed" ] && echo PASS
