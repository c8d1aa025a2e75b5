right:
  - |
    kubectl -n <namespace> patch deployment <app> -p '
    spec:
      template:
        spec:
          volumes: [{ name: logs, emptyDir: {} }]
          containers:
            - name: main
              volumeMounts: [{ name: logs, mountPath: /var/log/app }]
          initContainers:
            - name: shipper
              restartPolicy: Always
              image: busybox:1.36
              command: [/bin/sh, -c, tail -n +1 -F /var/log/app/<app>.log]
              volumeMounts: [{ name: logs, mountPath: /var/log/app }]'
