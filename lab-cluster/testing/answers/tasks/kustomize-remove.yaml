right:
  - |
    cd /opt/course/<app>/live
    cat >> kustomization.yaml <<'END'
    patches:
      - target: { kind: Deployment }
        patch: |
          - { op: remove, path: /spec/template/spec/containers/0/env/0 }
      - patch: |
          apiVersion: v1
          kind: ConfigMap
          metadata: { name: <app>-samples }
          $patch: delete
    END
    kubectl apply -k .
    kubectl -n <namespace> delete configmap <app>-samples
