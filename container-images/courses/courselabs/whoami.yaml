# Shows its pod and the request. A status that is posted to /health becomes the status of later requests.
image: sixeyed/whoami
describedTags: ["21.04", "21.04.01", "24.07", latest]
sizeMB: 3
ports: [80]
startTime: 20ms
memory: 2Mi
contents: none
executables: [/app/whoami]
scriptTools: [sh, hostname]
logs:
  - { after: 15ms, line: "Listening on port 80" }
routes:
  - path: /health
    method: POST
    script: |
      case $REQUEST_BODY in
        [2-5][0-9][0-9]) remember health "$REQUEST_BODY"; write_log "The status is now $REQUEST_BODY" ;;
        *) set_status 400 ;;
      esac
  - { path: /health, script: 'set_status "${health:-200}"' }
  - path: /*
    type: text/plain
    script: |
      [ "${health:-200}" = 200 ] || { set_status "$health"; exit; }
      [ -z "$WHOAMI_NAME" ] || echo "Name: $WHOAMI_NAME"
      echo "Hostname: $HOSTNAME"
      [ "$WHOAMI_MODE" = q ] && exit
      echo "IP: $(hostname -i)"
      echo "RemoteAddr: $REQUEST_CLIENT"
      echo "$REQUEST_METHOD $REQUEST_PATH HTTP/1.1"
      echo "Host: $header_host"
