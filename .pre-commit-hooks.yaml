# The hook for the pre-commit framework. docs/reference/ci.md shows its use.
- id: kubelab-check
  name: kubelab check
  description: Checks the changed Kubernetes manifests, and the Helm charts and Kustomize overlays of the changed files.
  entry: kubelab check --skip-other-files
  args: [--unchecked, note]
  language: node
  # Charts and overlays also have templates, env files and other text.
  types: [text]
  require_serial: true
