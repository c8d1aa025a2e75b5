# The same program as nginxdemos/hello, on the port 8080. The examples of NGINX Gateway Fabric use it.
# Simplified: all tags answer in plain text, as `plain-text` does.
image: nginxdemos/nginx-hello
sizeMB: 20
server: [nginx]
ports: [8080]
configuredBy: [/etc/nginx]
startTime: 60ms
memory: 4Mi
stop: { after: 80ms }
executables: [nginx]
contents: busybox
files:
  /etc/nginx/conf.d/default.conf: |
    server {
      listen 8080;
      location / {
        default_type text/plain;
        return 200 'Server address: $server_addr:$server_port\nServer name: $hostname\nDate: $time_local\nURI: $request_uri\nRequest ID: $request_id\n';
      }
    }
