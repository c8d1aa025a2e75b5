right:
  - |
    cd /opt/course/operator
    kubectl apply -k .
    kubectl wait --for=condition=Established crd/sites.example.com
    kubectl -n <second> apply -f - <<'END'
    apiVersion: example.com/v1
    kind: Site
    metadata: { name: <app> }
    spec: { title: <word> }
    END
    kubectl -n <namespace> rollout status deployment/site-operator
    kubectl -n <namespace> logs deployment/site-operator
    cat >> kustomization.yaml <<'END'
    patches:
      - target: { kind: ClusterRole }
        patch: |
          - { op: add, path: /rules/-, value: { apiGroups: [""], resources: [configmaps], verbs: [create, update, patch] } }
    END
    kubectl apply -k .
wrong:
  - replace: create, update]
    with: create]
