apiVersion: apps/v1
kind: Deployment
metadata:
  name: pair
spec:
  selector:
    matchLabels:
      app: pair
  template:
    metadata:
      labels:
        app: pair
    spec:
      containers:
        - name: caller
          image: curlimages/curl:8.14.1
          env:
            - name: TARGET
              value: change-me
          command:
            - sh
            - -c
            - |
              while sleep 5; do
                curl -sS "$TARGET"
              done
        - name: whoami
          image: traefik/whoami:v1.10
      terminationGracePeriodSeconds: 1
