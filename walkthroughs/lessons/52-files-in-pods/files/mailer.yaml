apiVersion: v1
kind: Pod
metadata:
  name: mailer
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: mailer
      image: busybox:1.37
      command: [sh, -c, "echo files: $(ls /etc/mailer); sleep infinity"]
      volumeMounts:
        - name: all
          mountPath: /etc/mailer
          readOnly: true
  volumes:
    - name: all
      projected:
        # Only the owner may read the files.
        defaultMode: 0400
        sources:
          - configMap:
              name: settings
              items:
                - key: color
                  path: color.txt
          - secret:
              name: logins
