replicas: 1
image: nginx:1.27
greeting: Hello
service:
  enabled: true
