right:
  - |
    mkdir /opt/course/monitoring/site && cd /opt/course/monitoring/site
    cat > kustomization.yaml <<'END'
    resources: [../vendor]
    namespace: <namespace>
    images:
      - { name: registry.vendor.example/agent, newName: nginx, newTag: "1.27" }
    patches:
      - target: { kind: Deployment, name: <app>|<other> }
        patch: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: any }
          spec: { template: { spec: { priorityClassName: <colour> } } }
    END
    kubectl kustomize | kubectl create -f -
