# The pod runs on the control plane's node, so that it outlives the worker that the learner switches off.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  selector:
    matchLabels: { app: web }
  template:
    metadata:
      labels: { app: web }
    spec:
      nodeName: control-plane
      containers:
        - name: whoami
          image: traefik/whoami:v1.10
