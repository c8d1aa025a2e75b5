title: Render a chart, and install it without its CRDs
items: [cka/helm-kustomize, ckad/helm]
lesson: helm
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  release: colour
start: |
  kubectl create namespace <namespace>
  helm repo add lab https://charts.lab.example
text: |
  Use version `0.1.0` of the chart `lab/backups`, for the release `<release>` in the namespace `<namespace>`.

  Save the manifests of this release, with the CRDs of the chart, to `/opt/answers/backups.yaml` for a review.

  Then install the release without these CRDs. Another team manages them.
goals:
  - title: The file has the Deployment and the CRD of that version
    file: /opt/answers/backups.yaml
    contains: ["kind: CustomResourceDefinition", "name: <release>-backups", backups-0.1.0]
  - title: The release is installed, and the CRD is not
    points: 2
    all:
      - run: helm list -n <namespace> --deployed -o json | jq -r '.[] | select(.name == "<release>") | .chart'
        about: the chart of the deployed release <release> in <namespace>
        is: backups-0.1.0
      - { object: crd/backups.lab.example, count: 0 }
solution: |
  helm template <release> lab/backups --version=0.1.0 -n <namespace> --include-crds > /opt/answers/backups.yaml
  helm install <release> lab/backups --version=0.1.0 -n <namespace> --skip-crds
explanation: |
  `helm template` leaves out the files of a chart's `crds` folder, and `helm install` installs them. Each has a flag for the opposite.
