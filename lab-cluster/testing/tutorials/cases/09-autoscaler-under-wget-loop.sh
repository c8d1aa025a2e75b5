# Preset: managed
# Right: it adds pods. A real nginx used about a tenth of the CPU time of such a loop.
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
kubectl create deployment site --image=nginx:1.27 && kubectl rollout status deployment/site
kubectl set resources deployment site --requests=cpu=50m && kubectl rollout status deployment/site
kubectl expose deployment site --port=80
kubectl autoscale deployment site --cpu=50% --min=1 --max=4
kubectl run visitor --image=busybox:1.36 -- sh -c 'while :; do wget -qO /dev/null site; done'
sleep 120
[ "$(kubectl get deployment site -o jsonpath='{.spec.replicas}')" -gt 1 ] || fail "$(kubectl get hpa site --no-headers)"
echo PASS
