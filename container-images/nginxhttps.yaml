# nginx as the tutorial about Services uses it: a ConfigMap brings the configuration, and a Secret the certificate.
image: bprashanth/nginxhttps
sizeMB: 75
server: [nginx]
ports: [80]
configuredBy: [/etc/nginx]
startTime: 60ms
memory: 4Mi
stop: { after: 80ms }
executables: [nginx, /home/auto-reload-nginx.sh]
tools: [curl]
contents: debian
