# Preset: managed
# The steps of Hello Minikube: a first application, its Service, an add-on, and the end of the cluster.
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
# shows PATTERN COMMAND…: the output has the pattern.
shows() { local text; text=$("${@:2}" 2>&1); echo "$text"; grep -Eq -- "$1" <<< "$text" || fail "${*:2} does not show $1"; }
shows simulated minikube start
shows 'apiserver: Running' minikube status
shows 'cluster view' minikube dashboard
shows 'cluster view' minikube dashboard --url
kubectl create deployment greeter --image=registry.k8s.io/e2e-test-images/agnhost:2.53 -- /agnhost netexec --http-port=8080
sleep 15
shows 'greeter +1/1' kubectl get deployments
shows 'greeter-.* Running' kubectl get pods
shows 'assigned .* to minikube' kubectl get events
shows 'current-context: minikube' kubectl config view
shows 'Started HTTP server on port 8080' kubectl logs "$(kubectl get pods -o name)"
shows 'Started UDP server on port +8081' kubectl logs deployment/greeter
kubectl expose deployment greeter --type=LoadBalancer --port=8080
shows '<pending> +8080:3' kubectl get services
shows '^NOW: ' minikube service greeter
shows 'metrics-server .* disabled' minikube addons list
shows 'is enabled' minikube addons enable metrics-server
shows 'Metrics API not available' kubectl top pods
sleep 60
for name in etcd-minikube storage-provisioner metrics-server; do shows "pod/$name.* 1/1" kubectl get pod,svc -n kube-system; done
shows 'greeter-.* 6Mi' kubectl top pods
shows 'is disabled' minikube addons disable metrics-server
kubectl delete service greeter && kubectl delete deployment greeter
shows '1 node stopped' minikube stop
minikube status; [ $? = 7 ] || fail 'the status of a stopped cluster'
minikube delete || fail 'minikube delete'
shows 'not found' minikube status
shows 'node-3 +Ready' kubectl get nodes
echo PASS
