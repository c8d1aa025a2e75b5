limit: Prometheus collects no metrics.
expect:
  - prometheus,alertmanager --all -n kube-prometheus-stack --for=condition=Available
