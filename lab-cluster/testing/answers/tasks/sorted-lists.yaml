right:
  - |
    echo 'kubectl get pods -n <namespace> --sort-by={.metadata.creationTimestamp} -o jsonpath={.items[*].metadata.name}' > /opt/answers/by-age.sh
    kubectl -n <namespace> get pods -l tier=<colour> -o 'custom-columns=POD:.metadata.name,IMAGE:.spec.containers[*].image' > /opt/answers/images.txt
    kubectl -n <namespace> get events --field-selector type=Warning > /opt/answers/warnings.txt
wrong:
  - replace: pods -n <namespace>
    with: pods -A
