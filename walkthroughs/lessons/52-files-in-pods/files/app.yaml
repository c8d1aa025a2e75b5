apiVersion: apps/v1
kind: Deployment
metadata:
  name: app
spec:
  selector:
    matchLabels:
      app: app
  template:
    metadata:
      labels:
        app: app
    spec:
      volumes:
        - name: settings
          configMap:
            name: settings
      containers:
        - name: app
          image: lab/show-files:1
          volumeMounts:
            - name: settings
              mountPath: /config
            - name: settings
              mountPath: /etc/app
