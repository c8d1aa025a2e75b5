right:
  - |
    kubectl apply -f - <<'END'
    apiVersion: v1
    kind: LimitRange
    metadata: { name: defaults, namespace: team }
    spec: { limits: [{ type: Container, defaultRequest: { cpu: 100m, memory: 64Mi } }] }
    END
wrong:
  - |
    kubectl delete quota team -n team
    kubectl rollout restart deploy app -n team
    sleep 30
    kubectl create quota team -n team --hard=requests.cpu=1,requests.memory=1Gi
harmless:
  "kubectl set resources: change --requests": All requests that fit the quota are right.
