title: Find custom resources, and read their documentation
items: [ckad/extensions, cka/operators]
lesson: custom-resources
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  other: app
  extra: app
  person: person
  field: [retention, keepDays, maxAge]
  days: 10..60
start: |
  kubectl create namespace <namespace>
  define() {
    kubectl apply -f - <<END
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: { name: $2.$3 }
  spec:
    group: $3
    scope: Namespaced
    names: { kind: $1, plural: $2 }
    versions:
      - name: v1beta2
        served: true
        storage: true
        schema:
          openAPIV3Schema:
            type: object
            properties:
              spec:
                type: object
                required: [owner]
                properties:
                  owner: { type: string, description: The person who is responsible. }
                  <field>: { type: integer, description: The number of days for which messages are stored. }
                  window: { type: integer, description: The number of days between two reports. }
  END
  }
  define Topic topics <app>.example.com
  define Broker brokers <app>.example.com
  define Mirror mirrors <other>.example.com
text: |
  1. Write the names of all CustomResourceDefinitions of the group `<app>.example.com` to `/opt/answers/crds.txt`, one on each line.
  2. Write what `kubectl explain` prints for the `spec` of a Topic to `/opt/answers/topic.txt`.
  3. Create the Topic `<extra>` in the namespace `<namespace>`. Its owner is `<person>`, and it stores messages for `<days>` days.
goals:
  - title: The file lists the two definitions
    points: 1
    file: /opt/answers/crds.txt
    is: [topics.<app>.example.com, brokers.<app>.example.com]
    anyOrder: true
    ignore: ^customresourcedefinition\S*/
  - title: The file documents the fields
    points: 1
    file: /opt/answers/topic.txt
    contains: [Topic, "FIELDS:", <field>, owner]
    lacks: apiVersion
  - title: The Topic exists
    points: 2
    object: topics.<app>.example.com/<extra>
    namespace: <namespace>
    has: { spec: { owner: <person>, <field>: <days> } }
solution: |
  kubectl get crds -o custom-columns=:metadata.name | grep -F .<app>.example.com > /opt/answers/crds.txt
  # The descriptions say which field has the days.
  kubectl explain topic.spec | tee /opt/answers/topic.txt
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: <app>.example.com/v1beta2
  kind: Topic
  metadata: { name: <extra> }
  spec: { owner: <person>, <field>: <days> }
  END
explanation: |
  `kubectl explain` reads the schema of a custom kind, too. It shows the version, the fields and which of them are required.
