# Envoy as a sidecar: HTTPS in front of Kiada, and an admin port on which its health check can be made to fail.
# Simplified: it reads neither Envoy's configuration nor a certificate.
image: luksa/kiada-ssl-proxy
describedTags: ["0.1"]
sizeMB: 60
ports: [8443, 9901]
tlsPorts: [8443]
memory: 15Mi
contents: debian
executables: [envoy]
scriptTools: [curl]
logs:
  - { after: 190ms, line: "[{iso}][info] The proxy listens on 8443, and its admin page on 9901" }
files:
  /etc/envoy/envoy.yaml: "# kubelab doesn't read this file.\n"
routes:
  - path: /*
    type: text/plain
    script: |
      if [ "$REQUEST_PORT" = 8443 ]; then
        curl -fsm 15 "127.0.0.1:8080$REQUEST_PATH" || { set_status 503; echo 'The application behind the proxy gave no good answer'; }
        exit 0
      fi
      { echo "$REQUEST_METHOD $REQUEST_PATH from $REQUEST_CLIENT" >> /tmp/envoy.admin.log; } 2> /dev/null
      case $REQUEST_METHOD$REQUEST_PATH in
        POST/healthcheck/fail) remember failing yes; echo OK ;;
        POST/healthcheck/ok) remember failing ''; echo OK ;;
        POST/quitquitquit) echo OK; stop_server ;;
        */ready) if [ -z "$failing" ]; then echo LIVE; else set_status 503; echo DRAINING; fi ;;
        */)
          set_header Content-Type text/html
          for action in healthcheck/fail healthcheck/ok quitquitquit; do
            echo "<form method=\"post\" action=\"/$action\"><button>$action</button></form>"
          done ;;
        *) set_status 404 ;;
      esac
