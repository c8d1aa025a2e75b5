# Preset: managed
# Right: minikube's add-on traefik serves an Ingress of its class on the node.
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
minikube start
minikube addons enable traefik || fail 'the add-on'
kubectl create deployment menu --image=nginx:1.27
kubectl expose deployment menu --port=80
kubectl create ingress menu --class=traefik --rule='menu.example/*=menu:80'
sleep 90
minikube ssh -- curl -sS -H Host:menu.example http://127.0.0.1 | grep 'Welcome to nginx' || fail 'a request through the Ingress'
minikube ssh -- curl -sSi http://127.0.0.1 | grep '404 Not Found' || fail 'the status for another host'
minikube addons enable ingress 2>&1 | grep 'addons disable traefik' || fail 'the note about the ports'
echo PASS
