right:
  - |
    cd /opt/course/<app>/live
    echo 'replacements: [{ path: backend.yaml }]' >> kustomization.yaml
    cat > backend.yaml <<'END'
    source: { kind: Service }
    targets:
      - select: { name: <app> }
        fieldPaths: ["spec.template.spec.containers.[name=nginx].env.0.value"]
    END
    kubectl apply -k .
wrong:
  - replace: "kind: Service"
    with: "kind: Deployment"
