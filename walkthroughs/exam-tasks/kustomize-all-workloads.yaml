title: Patch all Deployments of a vendor, and use a mirror of their image
items: [cka/helm-kustomize, ckad/kustomize]
lesson: kustomize
minutes: 8
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  other: app
  third: app
  colour: colour
start: |
  kubectl create namespace <namespace>
  kubectl create priorityclass <colour> --value=1000
  mkdir -p /opt/course/monitoring/vendor && cd /opt/course/monitoring/vendor
  for name in <app> <other>; do
    kubectl create deployment $name --image=registry.vendor.example/agent:0.9 --dry-run=client -o yaml |
      kubectl label --local -f - tier=core -o yaml > $name.yaml
  done
  kubectl create deployment <third> --image=registry.vendor.example/agent:0.9 --dry-run=client -o yaml > <third>.yaml
  echo 'resources: [<app>.yaml, <other>.yaml, <third>.yaml]' > kustomization.yaml
text: |
  `/opt/course/monitoring/vendor` has the manifests of a vendor, which you must not change. Write an overlay in `/opt/course/monitoring/site`, and install the manifests with it:

  1. All objects go into the namespace `<namespace>`.
  2. The vendor's registry cannot be reached. All containers use `nginx:1.27` instead.
  3. The Deployments with the label `tier=core`, and only these, use the PriorityClass `<colour>`.
goals:
  - title: All three Deployments run with the other image
    points: 2
    object: deployments
    namespace: <namespace>
    has: { spec: { template: { spec: { containers: [{ image: nginx:1.27 }] } } }, status: { readyReplicas: 1 } }
    count: 3
  - title: Only the Deployments of the tier core have the PriorityClass
    points: 2
    all:
      - object: deployments
        namespace: <namespace>
        labels: tier=core
        has: { spec: { template: { spec: { priorityClassName: <colour> } } } }
        count: 2
      - { object: deployment/<third>, namespace: <namespace>, has: { spec: { template: { spec: { priorityClassName: null } } } } }
  - title: The overlay builds what is installed
    points: 1
    all:
      - run: kubectl kustomize /opt/course/monitoring/site
        about: what /opt/course/monitoring/site builds
        contains: ["priorityClassName: <colour>", "name: <third>", "namespace: <namespace>"]
      - run: cat /opt/course/monitoring/site/[kK]ustomization* | yq '(.resources // []) + (.bases // []) | .[]'
        about: the resources of the overlay
        contains: ../vendor
      - run: set -o pipefail; kubectl diff -k /opt/course/monitoring/site | awk '/^[-+] /'
        about: the lines that applying /opt/course/monitoring/site would still change
        wanted: no differences
        failed: The cluster differs from what /opt/course/monitoring/site builds. Put each change into its files, and apply it.
  - title: The vendor's files are unchanged
    points: 0
    unchanged: /opt/course/monitoring/vendor
solution: |
  mkdir /opt/course/monitoring/site && cd /opt/course/monitoring/site
  cat > kustomization.yaml <<'END'
  resources: [../vendor]
  namespace: <namespace>
  images:
    - { name: registry.vendor.example/agent, newName: nginx, newTag: "1.27" }
  patches:
    - target: { kind: Deployment, labelSelector: tier=core }
      patch: |
        - { op: add, path: /spec/template/spec/priorityClassName, value: <colour> }
  END
  kubectl apply -k .
explanation: |
  A `target` lets one patch change many objects. With an overlay, the vendor's next version can replace the folder without losing your changes.
