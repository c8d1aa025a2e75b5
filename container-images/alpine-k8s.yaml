# A shell with kubectl and other tools for clusters.
image: alpine/k8s
aliases: [dtzar/helm-kubectl]
sizeMB: 300
args: command
command: [sh]
contents: busybox
tools: [kubectl, /usr/bin/kubectl, bash, /bin/bash, curl, jq, yq, git, envsubst, apk, helm, kustomize, aws, eksctl, kubeseal, openssl]
