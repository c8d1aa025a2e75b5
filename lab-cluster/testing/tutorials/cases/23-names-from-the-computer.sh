# Preset: managed
# Right: both reach a node port.
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
kubectl create deployment site --image=nginx:1.27 && kubectl rollout status deployment/site
kubectl create service nodeport site --tcp=80 --node-port=30123 && sleep 5
address=$(kubectl get node node-1 -o jsonpath='{.status.addresses[0].address}')
for name in "$address" node-1 "site.$address.nip.io"; do
  curl -sS "$name:30123" | grep -q nginx || fail "$name"
done
echo PASS
