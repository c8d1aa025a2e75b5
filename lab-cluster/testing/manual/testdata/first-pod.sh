kubectl apply -f hello.yaml
kubectl wait --for=condition=Ready pod/hello
kubectl describe pod hello
kubectl logs hello
kubectl apply -f cache.yaml
sed -i 's/My_Cache/cache/' cache.yaml
kubectl apply -f cache.yaml
kubectl delete pod hello
kubectl create namespace practice
kubectl apply -f hello.yaml -n practice
kubectl get pods -n practice
