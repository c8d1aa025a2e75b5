right:
  - |
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: v1
    kind: Service
    metadata: { name: <app>-peers }
    spec: { clusterIP: None, selector: { role: peer } }
    END
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: { name: <app> }
    spec:
      serviceName: <app>-peers
      podManagementPolicy: Parallel
      replicas: <count>
      selector: { matchLabels: { role: peer } }
      template:
        metadata: { labels: { role: peer } }
        spec:
          containers:
            - name: web
              image: nginx:1.27
              volumeMounts: [{ name: data, mountPath: /data }]
      volumeClaimTemplates:
        - metadata: { name: data }
          spec: { accessModes: [ReadWriteOncePod], resources: { requests: { storage: <size> } } }
    END
harmless:
  "kubectl apply: drop spec.ports": Clients of a headless Service connect to the pods directly, so its ports do not matter.
  "kubectl apply: change ports.port": Clients of a headless Service connect to the pods directly, so its ports do not matter.
