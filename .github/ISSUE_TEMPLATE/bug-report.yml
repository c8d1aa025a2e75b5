name: Bug report
description: Something fails, or kubelab doesn't do what a real cluster does.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: |
        Thanks for taking the time. We especially want to hear if kubelab said that something works, and it fails on a real cluster.

        If you've found a vulnerability, please follow SECURITY.md instead.
  - type: input
    id: version
    attributes:
      label: Version
      description: The output of `kubelab --version`, or the version of the extension.
    validations:
      required: true
  - type: input
    id: host
    attributes:
      label: Where did you run it?
      placeholder: VS Code on macOS, the web app in Firefox, the CLI with Node 26 on Windows
    validations:
      required: true
  - type: textarea
    id: steps
    attributes:
      label: What did you do?
      description: Paste the manifest and the commands or clicks. A session file helps too, but it contains the cluster's Secrets.
    validations:
      required: true
  - type: textarea
    id: result
    attributes:
      label: What happened?
      description: Paste the exact message. If kubelab offered Copy Report, paste that too.
    validations:
      required: true
  - type: textarea
    id: expected
    attributes:
      label: What did you expect?
      description: If you've tried the same on a real cluster, tell us its version and what it did.
