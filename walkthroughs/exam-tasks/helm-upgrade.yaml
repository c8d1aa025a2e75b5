title: Upgrade a release, and keep its values
items: [ckad/helm, cka/helm-kustomize]
lesson: helm
minutes: 5
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  release: colour
  message: token
  replicas: 2..4
start: |
  helm repo add lab https://charts.lab.example
  helm install <release> lab/web --version 1.1.0 -n <namespace> --create-namespace --set-string message=<message>
text: |
  The Helm release `<release>` in the namespace `<namespace>` uses an old version of the chart `lab/web`.

  Upgrade it to the newest stable version, with `<replicas>` replicas. It must keep the values that it has now.
goals:
  - title: The release uses the newest stable chart
    run: helm list -n <namespace> --deployed -o json | jq -r '.[] | select(.name == "<release>") | .chart'
    about: the chart of the deployed release <release> in <namespace>
    is: web-2.0.0
  - title: It has the new replicas and its earlier value
    points: 2
    all:
      - run: helm get values <release> -n <namespace> -o yaml
        about: the values of the release
        contains: "message: <message>"
        matches: 'replicaCount: "?<replicas>"?$'
        wanted: replicaCount <replicas>
      - object: deployment/<release>-web
        namespace: <namespace>
        has: { status: { updatedReplicas: <replicas>, readyReplicas: <replicas> } }
solution: |
  # The release has a value of its own, which the upgrade must keep.
  helm get values <release> -n <namespace>
  helm repo update
  helm upgrade <release> lab/web -n <namespace> --reset-then-reuse-values --set replicaCount=<replicas>
explanation: |
  An upgrade with `--set` forgets the earlier values. `--reset-then-reuse-values` keeps them on top of the new chart's defaults. `--reuse-values` also keeps the old defaults.
