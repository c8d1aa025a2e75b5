5:
  harmless:
    "memory: drop": The variable only helps to find the pod.
1:
  right:
    - kubectl create deploy web --image nginx:1.27 --replicas 2 --dry-run=client -oyaml > web.yaml; kubectl apply -f web.yaml
4:
  right:
    - kubectl get pods -n shop -o json | jq -r '.items[].spec.containers[].image'
