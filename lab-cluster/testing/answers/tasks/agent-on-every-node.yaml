right:
  - |
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: { name: <app>-agent }
    spec:
      selector: { matchLabels: { app: <app>-agent } }
      template:
        metadata: { labels: { app: <app>-agent } }
        spec:
          tolerations: [{ operator: Exists }]
          containers:
            - name: agent
              image: docker.io/library/busybox:1.36
              args: [/bin/sh, -c, sleep 86400]
              resources: { requests: { cpu: <cpu> } }
              volumeMounts: [{ name: log, mountPath: /host/log/, readOnly: true }]
          volumes: [{ name: log, hostPath: { path: /var/log/, type: Directory } }]
    END
wrong:
  - append: kubectl taint node control-plane node-role.kubernetes.io/control-plane-
harmless:
  "kubectl apply: drop tolerations.effect": A toleration without an effect tolerates every effect.
