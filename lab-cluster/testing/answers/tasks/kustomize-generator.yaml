right:
  - |
    cd /opt/course/<app>/production
    echo THEME=<colour> > settings.env
    cat >> kustomization.yaml <<'END'
    configMapGenerator: [{ name: <app>-settings, envs: [settings.env] }]
    patches:
      - target: { kind: Deployment }
        patch: |
          - { op: add, path: /spec/template/spec/containers/0/envFrom, value: [{ configMapRef: { name: <app>-settings } }] }
          - { op: add, path: /spec/template/spec/containers/0/resources, value: { limits: { memory: <memory> } } }
    END
    kubectl apply -k .
