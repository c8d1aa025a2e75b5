title: List the CRDs of cert-manager, and document a field
items: [cka/operators, ckad/extensions]
lesson: custom-resources
minutes: 4
cluster: { kubernetes: "1.37" }
values:
  field:
    - { name: subject, purpose: names the organization of its owner, child: organizations }
    - { name: privateKey, purpose: chooses the algorithm of its key, child: rotationPolicy }
    - { name: secretTemplate, purpose: puts labels on its Secret, child: annotations }
start: |
  # Simplified: the definitions have the names of cert-manager's, but few fields and descriptions of our own.
  define() {
    kubectl create -f - <<END
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: { name: ${1,,}s.$2 }
  spec:
    group: $2
    scope: $3
    names: { kind: $1, plural: ${1,,}s, shortNames: [$5] }
    versions:
      - name: v1
        served: true
        storage: true
        schema: { openAPIV3Schema: { type: object, properties: { spec: { type: object, properties: { $(echo $4) } } } } }
  END
  }
  text='{ type: string }'
  list="{ type: array, items: $text }"
  map="{ type: object, additionalProperties: $text }"
  define Certificate cert-manager.io Namespaced "
    secretName: { type: string, description: The Secret that receives the signed certificate. },
    dnsNames: { type: array, items: $text, description: The hosts for which the certificate is valid. },
    issuerRef: { type: object, description: The issuer that signs it., properties: { name: $text, kind: $text } },
    subject: { type: object, description: The owner of the certificate., properties: { organizations: $list, countries: $list } },
    privateKey: { type: object, description: How the key is generated., properties: { algorithm: $text, rotationPolicy: $text } },
    secretTemplate: { type: object, description: Metadata for the Secret., properties: { labels: $map, annotations: $map } }" cert,certs
  define CertificateRequest cert-manager.io Namespaced "request: $text"
  define Issuer cert-manager.io Namespaced 'selfSigned: { type: object }'
  define ClusterIssuer cert-manager.io Cluster 'selfSigned: { type: object }'
  define Order acme.cert-manager.io Namespaced "dnsNames: $list"
  define Challenge acme.cert-manager.io Namespaced "dnsName: $text"
  define CertificateAudit security.example.com Cluster "schedule: $text"
text: |
  The cluster has a shortened form of the CustomResourceDefinitions (CRDs) of cert-manager.

  1. Save the CRDs of all API groups of cert-manager, and no others, as YAML to `/opt/answers/definitions.yaml`.
  2. One field directly below the `spec` of a Certificate <field.purpose>.
     Write what `kubectl explain` prints for that field to `/opt/answers/field.txt`.
goals:
  - title: The file has the six CRDs of cert-manager, and no other
    points: 2
    file: /opt/answers/definitions.yaml
    contains:
      - "kind: CustomResourceDefinition"
      - "openAPIV3Schema:"
      - "name: certificates.cert-manager.io"
      - "name: certificaterequests.cert-manager.io"
      - "name: issuers.cert-manager.io"
      - "name: clusterissuers.cert-manager.io"
      - "name: orders.acme.cert-manager.io"
      - "name: challenges.acme.cert-manager.io"
    lacks: security.example.com
  - title: The file documents the field <field.name>
    points: 2
    file: /opt/answers/field.txt
    contains: [Certificate, "FIELDS:", <field.name>, <field.child>]
    lacks: issuerRef
solution: |
  # cert-manager has two API groups, and both end in cert-manager.io.
  kubectl get crds
  kubectl get $(kubectl get crds -o name | grep cert-manager.io) -o yaml > /opt/answers/definitions.yaml
  # The descriptions lead to the field.
  kubectl explain certificate.spec
  kubectl explain certificate.spec.<field.name> > /opt/answers/field.txt
explanation: |
  The name of a CRD ends in its API group, so filter the names first and then get those objects. `grep` on the YAML would keep only single lines.
  `kubectl explain` takes a path of fields, and reads their descriptions from the CRD.
