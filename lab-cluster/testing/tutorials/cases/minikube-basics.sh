# Preset: managed
# The steps of the six modules of Kubernetes Basics: create, deploy, explore, expose, scale and update.
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
# shows PATTERN COMMAND…: the output has the pattern.
shows() { local text; text=$("${@:2}" 2>&1); echo "$text"; grep -Eq -- "$1" <<< "$text" || fail "${*:2} does not show $1"; }
minikube start && minikube status || fail 'the start'

shows 'Server Version' kubectl version
shows '^minikube +Ready +control-plane' kubectl get nodes
kubectl create deployment camp --image=gcr.io/google-samples/kubernetes-bootcamp:v1
kubectl proxy &
sleep 15
shows 'camp +1/1' kubectl get deployments
shows gitVersion curl http://localhost:8001/version
pod=$(kubectl get pods -o go-template --template '{{range .items}}{{.metadata.name}}{{"\n"}}{{end}}')
shows "Running on: $pod . v=1" curl http://localhost:8001/api/v1/namespaces/default/pods/$pod:8080/proxy/

shows 'Node: +minikube/' kubectl describe pods
shows 'Total Requests: 1' kubectl logs "$pod"
shows "HOSTNAME=$pod" kubectl exec "$pod" -- env
shows 'listen.8080' kubectl exec -ti $pod -- bash <<< 'cat server.js; exit'
shows 'v=1' kubectl exec -ti $pod -- bash <<< 'curl http://localhost:8080; exit'

expose() {
  kubectl expose deployment/camp --type="$1" --port 8080 && sleep 2
  port=$(kubectl get services/camp -o go-template='{{(index .spec.ports 0).nodePort}}')
}
visit() { curl -sS http://"$(minikube ip):$port"; }
expose NodePort
shows "NodePort: .* $port/TCP" kubectl describe services/camp
shows 'v=1' visit
shows 'v=1' curl "$(minikube service camp --url)"
shows 'Labels: +app=camp' kubectl describe deployment
shows NodePort kubectl get services -l app=camp
kubectl label pods "$pod" version=v1
shows "$pod" kubectl get pods -l version=v1
kubectl delete service -l app=camp && sleep 2
shows 'Failed to connect' visit
shows 'v=1' kubectl exec -ti $pod -- curl http://localhost:8080

expose LoadBalancer
kubectl scale deployments/camp --replicas=4 && sleep 10
shows ' 4 +4 +4 ' kubectl get rs
shows 'from 1 to 4' kubectl describe deployments/camp
[ "$(for n in $(seq 12); do visit; done | sort -u | grep -c v=1)" -gt 1 ] || fail 'one pod gets all requests'
kubectl scale deployments/camp --replicas=2 && sleep 2
shows Terminating kubectl get pods -o wide

kubectl set image deployments/camp kubernetes-bootcamp=docker.io/jocatalin/kubernetes-bootcamp:v2
shows 'successfully rolled out' kubectl rollout status deployments/camp
sleep 2
shows 'v=2' visit
kubectl set image deployments/camp kubernetes-bootcamp=gcr.io/google-samples/kubernetes-bootcamp:v10 && sleep 20
shows 'ImagePullBackOff|ErrImagePull' kubectl get pods
shows 'v10.* not found' kubectl describe pods
kubectl rollout undo deployments/camp && sleep 40
[ "$(kubectl describe pods | grep -c 'Image: .*:v2')" = 2 ] || fail 'the rollback'
kubectl delete deployments/camp services/camp || fail 'the clean-up'
echo PASS
