apiVersion: apps/v1
kind: Deployment
metadata:
  name: notes
spec:
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: notes
  template:
    metadata:
      labels:
        app: notes
    spec:
      # For the whole pod
      securityContext:
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: notes
          image: lab/notes:1
          # For this container
          securityContext:
            allowPrivilegeEscalation: true
          volumeMounts:
            - name: data
              mountPath: /data
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: notes
