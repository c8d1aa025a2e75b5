apiVersion: batch/v1
kind: CronJob
metadata:
  name: cleanup
spec:
  schedule: 0 2 * * *
  suspend: true
  jobTemplate:
    spec:
      backoffLimit: 0
      template:
        metadata:
          labels:
            app: cleanup
        spec:
          restartPolicy: Never
          containers:
            - name: cleanup
              image: busybox:1.37
              command:
                - bash
                - -c
                - echo cleaned up
