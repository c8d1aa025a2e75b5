# Preset: managed
# Right: an add-on of minikube also works in a cluster that minikube did not start.
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
kubectl create deployment till --image=nginx:1.27
kubectl expose deployment till --port=80
kubectl create ingress till --rule='/*=till:80'
minikube addons enable ingress || fail 'the add-on'
sleep 70
curl -sS "http://$(kubectl get ingress till -o jsonpath='{..ingress[0].ip}')" | grep 'Welcome to nginx' || fail 'a request through the Ingress'
echo PASS
