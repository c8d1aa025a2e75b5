# Preset: managed
# Right: a call takes some tens of milliseconds, as the start of a real kubectl does, and the controllers act meanwhile.
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
kubectl create deployment site --image=nginx:1.27
kubectl get deployment site
kubectl get replicasets
[ -n "$(kubectl get pods -l app=site -o name)" ] || fail 'no pod three commands later'
echo PASS
