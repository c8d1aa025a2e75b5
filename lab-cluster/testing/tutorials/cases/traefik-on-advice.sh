# Preset: managed
# Right: why advises Traefik for an Ingress without hints, and says that ingress-nginx is retired if the Ingress asks for it.
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
kubectl create deployment blog --image=httpd:2.4
kubectl expose deployment blog --port=80
kubectl create ingress blog --rule='blog.example/*=blog:80'
kubectl create ingress old --class=nginx --rule='old.example/*=blog:80'
sleep 30
kubelab why ingress/old | tr -s '\n ' ' ' | grep 'retired in March 2026' || fail 'the retirement'
kubelab why ingress/blog | grep ingress-nginx && fail 'the advice for an Ingress without hints'
kubectl apply -f "$(kubelab why ingress/blog | grep -o 'https://[^ ]*traefik[^ ]*yaml')" || fail 'the advised command'
sleep 60
address=$(kubectl get ingress blog -o jsonpath='{..ingress[0].ip}')
curl -sS -H Host:blog.example "http://$address" | grep 'It works' || fail 'a request through the Ingress'
curl -sSI -H Host:blog.example "http://$address" | grep 'Server: Apache' || fail "the pod's own headers"
kubectl delete clusterrolebinding traefik && kubectl -n traefik rollout restart deployment traefik && sleep 60
kubelab why ingress/blog | grep 'lacks a permission' || fail 'a controller that may read nothing'
echo PASS
