apiVersion: v1
kind: ConfigMap
metadata:
  name: mailer
data:
  smtp_host: mail.example.com
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mailer
spec:
  replicas: 1
  selector:
    matchLabels:
      app: mailer
  template:
    metadata:
      labels:
        app: mailer
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: mailer
          image: busybox:1.37
          command:
            - sh
            - -c
            - echo "sending through $SMTP_HOST"; sleep infinity
          env:
            - name: SMTP_HOST
              valueFrom:
                configMapKeyRef:
                  name: mailer
                  key: SMTP_HOST
