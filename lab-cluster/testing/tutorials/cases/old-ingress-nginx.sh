# Preset: managed
# For the simulated terminal only, never for a real shell.
# Courses ship ingress-nginx with the rights that its release needs. Before 1.4, those didn't include EndpointSlices.
fail() { echo "FAIL: $*"; exit 1; }
kubectl create serviceaccount edge
kubectl create clusterrole edge --verb='*' \
  --resource=services,endpoints,pods,secrets,configmaps,events,ingresses,ingresses/status,ingressclasses,leases
kubectl create clusterrolebinding edge --clusterrole=edge --serviceaccount=default:edge
kubectl apply -f - <<END
{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: nginx}, spec: {controller: k8s.io/ingress-nginx}}
END
kubectl create deployment edge --image=k8s.gcr.io/ingress-nginx/controller:v1.2.1
kubectl set serviceaccount deployment edge edge
kubectl create service nodeport edge --tcp=80 --node-port=30080
kubectl create deployment site --image=nginx:1.27
kubectl expose deployment site --port=80
kubectl create ingress site --class=nginx --rule='/*=site:80'
status() { sleep 60; curl -s -o /dev/null -w '%{http_code}' node-1:30080/; }
[ "$(status)" = 200 ] || fail 'release 1.2 with the right to read Endpoints'
kubectl scale deployment site --replicas=0
[ "$(status)" = 503 ] || fail 'a Service without pods'

kubectl scale deployment site --replicas=1
kubectl set image deployment edge controller=registry.k8s.io/ingress-nginx/controller:v1.4.0
[ "$(status)" = 503 ] || fail 'release 1.4 without the right to read EndpointSlices'
kubelab why serviceaccount/edge | grep -i endpointslices || fail 'the cause of that'
echo PASS
