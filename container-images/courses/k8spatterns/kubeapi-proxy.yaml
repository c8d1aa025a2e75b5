# An ambassador: kubectl proxy on localhost:8001, with the pod's ServiceAccount.
image: k8spatterns/kubeapi-proxy
describedTags: [latest]
sizeMB: 20
contents: busybox
entrypoint: [/kubectl, proxy, "--accept-paths=^.*"]
tools: [/kubectl]
