# Preset: managed
# Right: the stand-in for ingress-nginx follows its ConfigMap.
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider/cloud/deploy.yaml
kubectl create ingress web --class=nginx --rule='/*=web:80'
sleep 60
address=$(kubectl -n ingress-nginx get service ingress-nginx-controller -o jsonpath='{..ingress[0].ip}')
curl -sSk --tls-max 1.2 "https://$address" || fail 'TLS 1.2 by default'
kubectl -n ingress-nginx patch configmap ingress-nginx-controller -p '{"data":{"ssl-protocols":"TLSv1.3","use-gzip":"true"}}'
sleep 15
curl -sSk --tls-max 1.2 "https://$address"
[ $? = 35 ] || fail 'TLS 1.2 after the change'
kubectl -n ingress-nginx logs deployment/ingress-nginx-controller | grep 'ignoring use-gzip' || fail 'a setting that is not simulated'
echo PASS
