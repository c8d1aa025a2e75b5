kubectl create deployment web --image=nginx:1.27
kubectl expose deployment web --port=80
kubectl create ingress web --rule='shop.example/*=web:80'
kubectl create clusterrolebinding proxies --clusterrole=cluster-admin --serviceaccount=default:default
kubectl run ingresses --image=traefik:v3.7.11 -- --providers.kubernetesingress --providers.kubernetesingress.ingressendpoint.ip=192.0.2.1
kubectl run gateways --image=traefik:v3.7.11 -- --entrypoints.web.address=:80 --providers.kubernetesgateway
sleep 20
for proxy in ingresses gateways; do
  kubectl exec deploy/web -- curl -s -H 'Host: shop.example' "$(kubectl get pod $proxy -o 'jsonpath={.status.podIP}')"
done
