apiVersion: apps/v1
kind: Deployment
metadata:
  name: thumbs
spec:
  replicas: 1
  selector:
    matchLabels:
      app: thumbs
  template:
    metadata:
      labels:
        app: thumbs
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: thumbs
          image: busybox:1.37
          command:
            - sh
            - -c
            - echo started > /tmp/thumbs.pid && sleep infinity
          securityContext:
            readOnlyRootFilesystem: true
            runAsUser: 1000
