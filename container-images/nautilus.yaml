# A web server of the Kubernetes tests, whose /data.json names its picture. The picture itself is left out.
image: registry.k8s.io/e2e-test-images/nautilus
sizeMB: 50
server: [agnhost]
entrypoint: [/agnhost]
command: [test-webserver]
memory: 6Mi
contents: busybox
tools: [/agnhost, bash, /bin/bash, curl]
files:
  /data.json: |
    { "image": "nautilus.jpg" }
