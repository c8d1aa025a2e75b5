title: Render a chart whose CRDs are templates, without them
items: [cka/helm-kustomize, ckad/helm]
lesson: helm
minutes: 5
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  release: colour
  switch: [install, enabled, create]
  replicas: 2..4
start: |
  kubectl create namespace <namespace>
  mkdir -p /opt/course
  helm pull backups --repo https://charts.lab.example --untar
  kubectl create -f backups/crds/backup.yaml
  { echo '{{- if .Values.crds.<switch> }}'; cat backups/crds/backup.yaml; echo '{{- end }}'; } > backups/templates/definitions.yaml
  printf '\ncrds:\n  # Whether the release contains the CustomResourceDefinitions.\n  <switch>: true\n' >> backups/values.yaml
  sed -i 's/^metadata:/&\n  namespace: {{ .Release.Namespace }}/' backups/templates/deployment.yaml
  sed -i 's/^description:.*/description: An operator for backups/' backups/Chart.yaml
  rm -r backups/crds backups/README.md
  helm package backups --version 1.0.0 -d /opt/course
  rm -r backups
text: |
  A pipeline will apply the chart `/opt/course/backups-1.0.0.tgz` as plain manifests. The cluster has the chart's CRDs already.

  Render the chart for the release `<release>` in the namespace `<namespace>`, with `<replicas>` replicas and without any CRD.
  Save the manifests to `/opt/answers/release.yaml`, and install nothing.
goals:
  - title: The file has the Deployment of that release
    points: 2
    run: |
      kubectl create --dry-run=client -f /opt/answers/release.yaml -o json |
        jq -r '.. | objects | select(.kind == "Deployment") | "\(.metadata.namespace)/\(.metadata.name), \(.spec.replicas) replicas"'
    is: <namespace>/<release>-backups, <replicas> replicas
    about: the Deployment in /opt/answers/release.yaml
  - title: The file comes from the chart, and has no CRD
    points: 2
    file: /opt/answers/release.yaml
    contains: ["kind: Deployment", backups-1.0.0]
    lacks: ["kind: CustomResourceDefinition", openAPIV3Schema]
  - title: Nothing is installed
    points: 0
    object: deployments
    namespace: <namespace>
    count: 0
solution: |
  # The values have a switch for the CRDs.
  helm show values /opt/course/backups-1.0.0.tgz
  helm template <release> /opt/course/backups-1.0.0.tgz -n <namespace> \
    --set replicaCount=<replicas> --set crds.<switch>=false > /opt/answers/release.yaml
explanation: |
  `--skip-crds` affects only a chart's `crds` folder. This chart keeps its CRD among the templates, so that upgrades can change it.
  Such charts have a value that leaves the CRDs out, and its name differs from chart to chart.
