title: Find out why a Deployment is rejected, and comply
items: [ckad/access]
lesson: admission
minutes: 6
cluster: { kubernetes: latest }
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
  sleep 15
  kubectl get validatingadmissionpolicy/<colour>-rules validatingadmissionpolicybinding/<shade>-namespaces ns/<namespace> -o custom-columns=:metadata.uid,:metadata.labels,:spec,:data,:rules,:subjects > /var/tmp/.before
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
  - title: The Deployment runs within the rules
    points: 3
    all:
      - object: deployment/<app>
        namespace: <namespace>
        has: { status: { replicas: <rule.most>, updatedReplicas: <rule.most>, readyReplicas: <rule.most> } }
      - object: deployment/<app>
        namespace: <namespace>
        has: { metadata: { labels: { <rule.label>: <word> } } }
  - title: The rules are unchanged
    points: 0
    run: |
      kubectl get validatingadmissionpolicy/<colour>-rules validatingadmissionpolicybinding/<shade>-namespaces ns/<namespace> -o custom-columns=:metadata.uid,:metadata.labels,:spec,:data,:rules,:subjects |
        cmp - /var/tmp/.before
solution: |
  kubectl apply -f /opt/course/<app>.yaml || true
  echo <colour>-rules > /opt/answers/policy.txt
  kubectl get validatingadmissionpolicy <colour>-rules -o yaml
  kubectl label --local -f /opt/course/<app>.yaml <rule.label>=<word> -o yaml | sed 's/replicas: 6/replicas: <rule.most>/' | kubectl apply -f -
explanation: |
  Admission runs after authorisation, so it rejects an administrator, too. The error names the policy and its first failed rule.
