title: Install a chart with values
items: [ckad/helm, cka/helm-kustomize]
lesson: helm
minutes: 5
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  release: colour
  replicas: 2..4
  port: 30100..30900
text: |
  Add the Helm repository `https://charts.lab.example` under the name `lab`.

  Install version `1.1.0` of its chart `web` as the release `<release>`, into the new namespace `<namespace>`. Set values so that:

  - it runs `<replicas>` replicas
  - its Service has the type `NodePort` and the node port `<port>`
goals:
  - title: The release is installed in that version
    all:
      - run: helm list -n <namespace> --deployed -o json | jq -r '.[] | select(.name == "<release>") | .chart'
        about: the chart of the deployed release <release> in <namespace>
        is: web-1.1.0
      - run: helm repo list | awk '$1 == "lab" { print $2 }'
        about: the Helm repository named lab
        contains: https://charts.lab.example
  - title: The values of the release give these replicas and this Service
    points: 2
    all:
      - run: helm get manifest <release> -n <namespace> | grep -E 'replicas:|type:|nodePort:'
        contains: ["replicas: <replicas>", "type: NodePort", "nodePort: <port>"]
        about: the manifests that Helm has stored for the release
      - { object: deployment/<release>-web, namespace: <namespace>, has: { status: { readyReplicas: <replicas> } } }
solution: |
  helm repo add lab https://charts.lab.example
  helm show values lab/web --version=1.1.0
  helm install <release> lab/web --version=1.1.0 -n <namespace> --create-namespace \
    --set replicaCount=<replicas> --set service.type=NodePort --set service.nodePort=<port>
explanation: |
  `helm show values` gives the names of the values. Helm accepts a misspelt name without a word, so check the result with kubectl.
