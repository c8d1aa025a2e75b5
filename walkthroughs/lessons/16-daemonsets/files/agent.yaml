apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: agent
spec:
  selector:
    matchLabels:
      app: agent
  template:
    metadata:
      labels:
        app: agent
    spec:
      # tolerations:
      #   - key: node-role.kubernetes.io/control-plane
      #     effect: NoSchedule
      containers:
        - name: agent
          image: busybox:1.37
          command: ["sleep", "infinity"]
      terminationGracePeriodSeconds: 1
