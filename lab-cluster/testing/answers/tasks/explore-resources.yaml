right:
  - |
    kubectl get crds -o name | grep -F .<app>.example.com > /opt/answers/crds.txt
    kubectl explain topics.spec --api-version=<app>.example.com/v1beta2 | tee /opt/answers/topic.txt
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: <app>.example.com/v1beta2
    kind: Topic
    metadata: { name: <extra> }
    spec: { window: 7, owner: <person>, <field>: <days> }
    END
