title: Repair a kustomization that does not build
items: [ckad/kustomize]
lesson: kustomize
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  other: app
  colour: colour
  replicas: 2..4
start: |
  kubectl create namespace <namespace>
  mkdir -p /opt/course/<app> && cd /opt/course/<app>
  kubectl create deployment <app> --image=nginx:1.27 --dry-run=client -o yaml > deployment.yaml
  kubectl create service clusterip <app> --tcp=80 --dry-run=client -o yaml > service.yaml
  printf 'apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: <other>\nspec:\n  replicas: <replicas>\n' > size.yaml
  printf 'namespace: <namespace>\nresources:\n  - deployment.yaml\n  - svc.yaml\npatches:\n  - path: size.yaml\n' > kustomization.yaml
text: |
  The kustomization `/opt/course/<app>` should build a Service and a Deployment with `<replicas>` replicas, but it fails.

  1. Repair it.
  2. Let it add the label `team=<colour>` to both objects, but not to their selectors.
  3. Write the built manifests to `/opt/answers/built.yaml`, and apply them.
goals:
  - title: The Deployment runs
    points: 2
    object: deployment/<app>
    namespace: <namespace>
    has: { status: { replicas: <replicas>, updatedReplicas: <replicas>, readyReplicas: <replicas> } }
  - title: Both objects have the label, and their selectors do not
    points: 2
    all:
      - object: deployment/<app>
        namespace: <namespace>
        has: { metadata: { labels: { team: <colour> } }, spec: { selector: { matchLabels: { team: null } } } }
      - object: service/<app>
        namespace: <namespace>
        has: { metadata: { labels: { team: <colour> } }, spec: { selector: { team: null } } }
  - title: The file has what the kustomization builds
    points: 1
    file: /opt/answers/built.yaml
    sameAs: kubectl kustomize /opt/course/<app>
    contains: ["team: <colour>", "replicas: <replicas>", "kind: Service"]
solution: |
  cd /opt/course/<app>
  # The error names a file that does not exist.
  kubectl kustomize . || true
  vi kustomization.yaml <<'DIFF'
  -- svc.yaml
  +- service.yaml
  @@
  +labels:
  +  - pairs: { team: <colour> }
  DIFF
  # Now the patch finds no Deployment with its name.
  kubectl kustomize . || true
  vi size.yaml <<'DIFF'
  -name: <other>
  +name: <app>
  DIFF
  kubectl kustomize . > /opt/answers/built.yaml
  kubectl apply -k .
explanation: |
  A patch finds its object by kind and name. `labels` leaves selectors alone, unlike the older `commonLabels`.
