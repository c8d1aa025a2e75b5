right:
  - |
    kubectl -n <namespace> patch deployment <app> -p '
    spec:
      template:
        spec:
          securityContext: { runAsUser: <user>, runAsGroup: <group> }
          volumes: [{ name: tmp, emptyDir: { medium: Memory } }]
          containers:
            - name: main
              volumeMounts: [{ name: tmp, mountPath: /tmp }]
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: { drop: [ALL], add: [NET_BIND_SERVICE] }'
