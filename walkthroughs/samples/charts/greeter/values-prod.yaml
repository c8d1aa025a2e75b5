# These values go on top of values.yaml.
replicas: 3
greeting: Hello from production
service:
  type: LoadBalancer
