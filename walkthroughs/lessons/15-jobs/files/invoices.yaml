apiVersion: batch/v1
kind: Job
metadata:
  name: invoices
spec:
  completions: 1
  parallelism: 1
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: send
          image: busybox:1.37
          command: ["sh", "-c", "sleep 2; echo invoice sent"]
