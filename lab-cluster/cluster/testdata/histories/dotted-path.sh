set -e
kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider/cloud/deploy.yaml
kubectl -n ingress-nginx set image deployment/ingress-nginx-controller '*=registry.k8s.io/ingress-nginx/controller:v1.12.1'
kubectl -n ingress-nginx rollout status deployment/ingress-nginx-controller
address=$(kubectl -n ingress-nginx get endpointslices -o 'jsonpath={.items[0].endpoints[?(@.conditions.ready==true)].addresses[0]}')
ingress=$(kubectl create ingress keys --class=nginx --rule='shop.example/.well-known*=web:80' --dry-run=client -o json)
kubectl run review --image=curlimages/curl --restart=Never --env="REVIEW={\"request\":{\"uid\":\"1\",\"object\":$ingress}}" --command -- \
  sh -c "curl -sk https://$address:8443 -d \"\$REVIEW\" | grep '\"allowed\":true'"
sleep 15
