# Preset: managed
# Right: Traefik's manifests for kind and for bare metal answer without a load balancer.
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
site() {
  kubectl create deployment site --image=nginx:1.27 && kubectl expose deployment site --port=80
  kubectl create ingress site --rule='/*=site:80' && sleep 60
}
kind create cluster --config=- <<END
kind: Cluster
apiVersion: kind.x-k8s.io/v1alpha4
nodes:
- role: control-plane
  extraPortMappings: [{containerPort: 80, hostPort: 8000}]
END
kubectl apply -f https://kubelab.example/traefik/kind.yaml && site
curl -sSI localhost:8000 | grep '200 OK' || fail 'the mapped port of kind'
kubectl delete -f https://kubelab.example/traefik/kind.yaml
curl -sS https://kubelab.example/traefik/baremetal.yaml | kubectl apply -f - && sleep 60
port=$(kubectl -n traefik get service traefik -o jsonpath='{.spec.ports[0].nodePort}')
docker exec kind-control-plane curl -sSI "127.0.0.1:$port" | grep '200 OK' || fail 'the node port'
kubectl get ingress site | grep "$(kubectl get nodes -o jsonpath='{..addresses[0].address}')" || fail 'the address of the Ingress'
echo PASS
