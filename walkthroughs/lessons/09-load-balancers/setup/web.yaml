# Both pods run on node-2, so that other nodes must forward requests.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 2
  selector:
    matchLabels: { app: web }
  template:
    metadata:
      labels: { app: web }
    spec:
      nodeSelector: { kubernetes.io/hostname: node-2 }
      containers:
        - name: whoami
          image: traefik/whoami:v1.10
