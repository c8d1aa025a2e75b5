# Preset: kubeadm
# Right: without a cloud, the repair installs an ingress controller that needs no load balancer.
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
follow() { kubelab why "$@" 2>&1 | tee /tmp/answer | grep '^      kube' > /tmp/repair || fail "no command: $(cat /tmp/answer)"; . /tmp/repair; sleep 70; }
kubectl create deployment till --image=nginx:1.27
kubectl expose deployment till --port=80
kubectl create ingress till --rule='/*=till:80'
sleep 20
follow ingress/till
port=$(kubectl get service -n traefik traefik -o jsonpath='{.spec.ports[0].nodePort}')
node=$(kubectl get pods -n traefik -o jsonpath='{.items[0].status.hostIP}')
curl -sS "http://$node:$port" | grep 'Welcome to nginx' || fail 'a request through the Ingress'
kubelab why ingress/till | grep 'till routes requests to Service till' || fail "$(kubelab why ingress/till)"
echo PASS
