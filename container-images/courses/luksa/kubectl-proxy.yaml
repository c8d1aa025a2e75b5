# An ambassador: kubectl proxy on localhost:8001, with the pod's ServiceAccount.
image: luksa/kubectl-proxy
describedTags: ["1.6.2", latest]
sizeMB: 20
contents: busybox
entrypoint: [/kubectl, proxy, "--accept-paths=^.*"]
tools: [/kubectl, curl]
