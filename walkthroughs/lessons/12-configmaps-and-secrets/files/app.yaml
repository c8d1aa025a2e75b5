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
      containers:
        - name: app
          image: lab/show-settings:1
          # Each key becomes a variable.
          envFrom:
            - configMapRef:
                name: settings
          # Each key becomes a file.
          volumeMounts:
            - name: settings
              mountPath: /config
      volumes:
        - name: settings
          configMap:
            name: settings
