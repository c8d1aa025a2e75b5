# The frontend of the task that connects a frontend to a backend: nginx, which passes requests to the Service `hello`.
image: gcr.io/google-samples/hello-frontend
aliases: [us-docker.pkg.dev/google-samples/containers/gke/hello-frontend]
sizeMB: 70
# Always a process, because nginx does not start while the Service is missing.
command: [nginx]
args: command
ports: [80]
contents: debian
server: [nginx]
executables: [/usr/sbin/nginx]
tools: [curl]
files:
  /etc/nginx/nginx.conf: |
    events {}
    http {
      upstream backend { server hello; }
      server {
        listen 80;
        location / { proxy_pass http://backend; }
      }
    }
