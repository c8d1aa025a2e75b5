right:
  - |
    cd /opt/course/<app>
    cat >> kustomization.yaml <<'END'
    secretGenerator:
      - name: <app>-database
        envs: [database.env]
    generatorOptions: { disableNameSuffixHash: true }
    END
    kubectl apply -k .
    kubectl -n <namespace> rollout restart deployment/<app>
