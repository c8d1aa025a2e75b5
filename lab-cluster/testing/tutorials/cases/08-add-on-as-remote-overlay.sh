# Preset: kubeadm
# Right: -k finds the same stand-ins as -f.
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
kubectl apply -k 'github.com/kubernetes-sigs/gateway-api/config/crd?ref=v1.2.1' || fail 'the overlay'
kubectl get crd httproutes.gateway.networking.k8s.io || fail 'no HTTPRoute'
echo PASS
