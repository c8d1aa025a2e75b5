right:
  - |
    kubectl apply -f - <<'END'
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: { name: backups.<app>.example.com }
    spec:
      group: <app>.example.com
      scope: Namespaced
      names: { kind: Backup, plural: backups, shortNames: [bk] }
      versions:
        - name: v1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              properties:
                spec:
                  type: object
                  properties:
                    source: { type: string }
                    copies: { type: integer, x-kubernetes-validations: [{ rule: self <= <max> }] }
    END
    kubectl wait --for=condition=Established crd/backups.<app>.example.com
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: <app>.example.com/v1
    kind: Backup
    metadata: { name: <other> }
    spec: { source: /data/<other>, copies: <replicas> }
    END
wrong:
  - replace: integer
    with: number
