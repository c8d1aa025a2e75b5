# The Apache web server of the Kubernetes tests. Unlike Docker Hub's default, it builds on Alpine.
image: registry.k8s.io/e2e-test-images/httpd
sizeMB: 41
server: [httpd]
ports: [80]
configuredBy: [/usr/local/apache2/conf]
startTime: 120ms
memory: 6Mi
# The last one comes before busybox's httpd in PATH.
executables: [httpd-foreground, httpd, /usr/local/bin/httpd]
contents: busybox
page: |
  <html><body><h1>It works!</h1></body></html>
