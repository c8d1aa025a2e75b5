apiVersion: batch/v1
kind: CronJob
metadata:
  name: backup
spec:
  # minute, hour, day of month, month, day of week
  schedule: "0 3 * * *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: backup
              image: busybox:1.37
              command: ["sh", "-c", "echo backup done"]
