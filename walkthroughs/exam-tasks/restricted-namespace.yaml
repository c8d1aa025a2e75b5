title: Enforce a Pod Security level, and meet it
items: [ckad/security, cka/scheduling]
lesson: admission
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create deployment <app> --image=busybox:1.36 --replicas=2 -- sleep 86400
text: |
  1. Let the namespace `<namespace>` reject every pod that does not meet the Pod Security Standard `restricted`.
  2. Change its Deployment `<app>` so that it meets this standard, and runs 2 ready pods as the user `1000`.
goals:
  - title: The namespace enforces the standard
    points: 1
    object: namespace/<namespace>
    has: { metadata: { labels: { pod-security.kubernetes.io/enforce: restricted } } }
  - title: The Deployment's pods meet it
    points: 3
    all:
      - run: |
          kubectl -n <namespace> get deployment <app> -o json | jq '{ apiVersion: "v1", kind: "Pod", metadata: { name: "probe" }, spec: .spec.template.spec }' |
            kubectl -n <namespace> create --dry-run=server -f - 2>&1 | sed -n 's/.*violates PodSecurity [^ ]* //p'
        about: what the Deployment's pods lack for the standard
        is: ""
      - { object: deployment/<app>, namespace: <namespace>, has: { status: { replicas: 2, updatedReplicas: 2, readyReplicas: 2 } } }
      - run: kubectl -n <namespace> exec deployment/<app> -- id -u
        is: 1000
        about: the user of the container
      - run: |
          kubectl label namespace <namespace> pod-security.kubernetes.io/enforce=restricted pod-security.kubernetes.io/enforce-version=v1.33 \
            --overwrite --dry-run=server 2>&1 | awk '/^Warning: <app>-/'
        about: the running pods that violate the standard
        is: ""
solution: |
  # The warning lists what the pods lack.
  kubectl label namespace <namespace> pod-security.kubernetes.io/enforce=restricted
  kubectl -n <namespace> edit deployment <app> <<'DIFF'
   name: busybox
  +securityContext:
  +  runAsUser: 1000
  +  runAsNonRoot: true
  +  allowPrivilegeEscalation: false
  +  capabilities: { drop: [ALL] }
  +  seccompProfile: { type: RuntimeDefault }
  DIFF
explanation: |
  The label affects only new pods. Pods that run already get a warning, which lists the missing settings.
