title: Define a custom resource, and create one
items: [cka/operators, ckad/extensions]
lesson: custom-resources
minutes: 8
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  other: app
  replicas: 2..4
  max: 5..9
start: |
  kubectl create namespace <namespace>
text: |
  1. Define the namespaced kind `Backup` in the group `<app>.example.com`, version `v1`, with the plural `backups` and the short
     name `bk`.
  2. Its `spec` has the string `source` and the integer `copies`. The API server must reject more than `<max>` copies.
  3. Create the Backup `<other>` in the namespace `<namespace>`, with the source `/data/<other>` and `<replicas>` copies.
goals:
  - title: The kind is defined
    points: 2
    all:
      - object: crd/backups.<app>.example.com
        has: { spec: { scope: Namespaced, names: { kind: Backup, shortNames: [bk] }, versions: [{ name: v1, served: true }] } }
      - object: crd/backups.<app>.example.com
        has:
          spec:
            versions:
              - name: v1
                schema:
                  openAPIV3Schema: { properties: { spec: { properties: { source: { type: string }, copies: { type: integer } } } } }
  - title: The API server accepts <max> copies, and rejects more
    points: 2
    run: |
      for copies in <max> $((<max> + 1)); do
        echo '{"apiVersion":"<app>.example.com/v1","kind":"Backup","metadata":{"name":"probe"},"spec":{"source":"/data/a","copies":'$copies'}}' |
          kubectl create --dry-run=server -f - > /dev/null 2>&1 && echo accepted || echo rejected
      done
    about: what the API server does with <max> copies and with one more
    is: [accepted, rejected]
  - title: The Backup exists
    points: 1
    object: backups.<app>.example.com/<other>
    namespace: <namespace>
    has: { spec: { source: /data/<other>, copies: <replicas> } }
solution: |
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
                  copies: { type: integer, maximum: <max> }
  END
  kubectl wait --for=condition=Established crd/backups.<app>.example.com
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: <app>.example.com/v1
  kind: Backup
  metadata: { name: <other> }
  spec: { source: /data/<other>, copies: <replicas> }
  END
explanation: |
  The name of a CustomResourceDefinition is its plural and its group. The API server validates each object by the schema.
