right:
  - |
    mkdir /opt/course/<app>/<colour> && cd /opt/course/<app>/<colour>
    cat > kustomization.yaml <<'END'
    bases: [../base/]
    namespace: <namespace>
    namePrefix: <colour>-
    patches:
      - target: { kind: Deployment }
        patch: |
          - { op: replace, path: /spec/replicas, value: <replicas> }
          - { op: replace, path: /spec/template/spec/containers/0/image, value: "nginx:1.28" }
    END
    kubectl apply -k .
