title: Find out why a Deployment is rejected, and comply
items: [ckad/access]
lesson: admission
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  colour: colour
  shade: colour
  word: token
  rule: [{ label: cost-centre, most: 3 }, { label: owner-team, most: 2 }, { label: budget, most: 4 }]
start: |
  kubectl create namespace <namespace>
  mkdir -p /opt/course
  kubectl label namespace <namespace> governed=true
  kubectl apply -f - <<'END'
  apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicy
  metadata: { name: <colour>-rules }
  spec:
    matchConstraints:
      resourceRules: [{ apiGroups: [apps], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [deployments] }]
    validations:
      - expression: has(object.metadata.labels) && '<rule.label>' in object.metadata.labels
      - expression: object.spec.replicas <= <rule.most>
  END
  kubectl apply -f - <<'END'
  apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicyBinding
  metadata: { name: <shade>-namespaces }
  spec:
    policyName: <colour>-rules
    validationActions: [Deny]
    matchResources: { namespaceSelector: { matchLabels: { governed: "true" } } }
  END
  kubectl -n <namespace> create deployment <app> --image=nginx:1.27 --replicas=6 --dry-run=client -o yaml > /opt/course/<app>.yaml
text: |
  The cluster rejects the manifest `/opt/course/<app>.yaml`.

  1. Write the name of the policy that rejects it to `/opt/answers/policy.txt`.
  2. Deploy the application with as many replicas as the policy allows. Give any label that it demands the value `<word>`.

  Do not change the policy, its binding or the namespace.
goals:
  - title: The file names the policy
    points: 1
    file: /opt/answers/policy.txt
    is: <colour>-rules
    ignore: ^validatingadmissionpolicy\S*/
  - title: The Deployment runs within the rules
    points: 3
    all:
      - { object: deployment/<app>, namespace: <namespace>, has: { metadata: { labels: { <rule.label>: <word> } } } }
      - { containerOf: deployment/<app>, namespace: <namespace>, image: nginx:1.27 }
      - object: deployment/<app>
        namespace: <namespace>
        has: { status: { replicas: <rule.most>, updatedReplicas: <rule.most>, readyReplicas: <rule.most> } }
  - title: The rules are unchanged
    points: 0
    all:
      - { unchanged: validatingadmissionpolicy/<colour>-rules }
      - { unchanged: validatingadmissionpolicybinding/<shade>-namespaces }
      - { unchanged: namespace/<namespace> }
solution: |
  # The error names the policy.
  kubectl apply -f /opt/course/<app>.yaml || true
  echo <colour>-rules > /opt/answers/policy.txt
  # Its two validations demand a label, and limit the replicas.
  kubectl get validatingadmissionpolicy <colour>-rules -o yaml
  vi /opt/course/<app>.yaml <<'DIFF'
   labels:
  +  <rule.label>: <word>
  @@
  -replicas: 6
  +replicas: <rule.most>
  DIFF
  kubectl apply -f /opt/course/<app>.yaml
explanation: |
  Admission runs after authorisation, so it rejects an administrator, too. The error names the policy and its first failed rule.
