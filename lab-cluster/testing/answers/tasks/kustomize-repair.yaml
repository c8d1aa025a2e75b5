right:
  - |
    cd /opt/course/<app>
    mv service.yaml svc.yaml
    echo '    target: { kind: Deployment }' >> kustomization.yaml
    printf 'labels:\n  - pairs: { team: <colour> }\n    includeTemplates: true\n' >> kustomization.yaml
    kubectl kustomize . > /opt/answers/built.yaml
    kubectl apply -f /opt/answers/built.yaml
