# A web server that names its pod, in an image with many network tools. Exercises about Services and network policies use it.
image: wbitt/network-multitool
aliases: [praqma/network-multitool, ghcr.io/wbitt/network-multitool]
sizeMB: 25
ports: [80, 443]
tlsPorts: [443]
configuredBy: [HTTP_PORT, HTTPS_PORT]
startTime: 100ms
memory: 5Mi
routes:
  - path: /
    type: text/html
    script: |
      ports="HTTP: ${HTTP_PORT:-80} , HTTPS: ${HTTPS_PORT:-443}"
      echo "WBITT Network MultiTool (with NGINX) - $HOSTNAME - $(hostname -i) - $ports . (Formerly praqma/network-multitool)"
