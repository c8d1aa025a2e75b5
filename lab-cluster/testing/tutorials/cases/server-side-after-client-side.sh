# Preset: managed
# For the simulated terminal only, never for a real shell.
# Right: {"a":"1"}, as a stock kubectl 1.34 gives against kubelab serve.
kubectl create configmap c --from-literal=a=1 --from-literal=b=2 --dry-run=client -o yaml | kubectl apply -f -
kubectl create configmap c --from-literal=a=1 --dry-run=client -o yaml | kubectl apply --server-side -f -
kubectl get configmap c -o jsonpath='{.data}{"\n"}'
[ "$(kubectl get configmap c -o jsonpath='{.data}')" = '{"a":"1"}' ] && echo PASS
