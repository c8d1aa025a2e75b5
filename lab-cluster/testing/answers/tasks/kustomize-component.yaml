right:
  - |
    cd /opt/course/<app>
    mkdir requests
    rm east/requests.yaml
    cat > requests/kustomization.yml <<'END'
    apiVersion: kustomize.config.k8s.io/v1alpha1
    kind: Component
    patches:
      - target: { kind: Deployment }
        patch: |
          - { op: add, path: /spec/template/spec/containers/0/resources, value: { requests: { cpu: <cpu> } } }
    END
    printf 'resources: [../base]\nnamespace: <second>\ncomponents: [../requests]\n' > east/kustomization.yaml
    echo 'components: [../requests]' >> west/kustomization.yaml
    kubectl apply -k west
