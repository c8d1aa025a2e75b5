# An HTTP proxy for an ambassador container. It sends one URL to another address, and blocks the others.
image: kiamol/ch07-simple-proxy
describedTags: [latest]
sizeMB: 35
ports: [1080]
portFrom: [Proxy__Port]
memory: 20Mi
contents: busybox
executables: [dotnet]
scriptTools: [curl]
logs:
  - { after: 190ms, line: "The proxy is ready, and logs each request" }
routes:
  - path: /*
    type: text/plain
    script: |
      url=http://$header_host$REQUEST_PATH
      if [ "$url" = "${Proxy__Request__UriMap__Source:-http://localhost/api}" ]; then
        write_log "$REQUEST_METHOD $url goes to $Proxy__Request__UriMap__Target"
        curl -fsm 5 "$Proxy__Request__UriMap__Target"
      elif [ "$Proxy__Request__RejectUnknown" = false ]; then
        write_log "$REQUEST_METHOD $url"
        curl -fsm 5 "$url"
      else
        write_log "$REQUEST_METHOD $url is blocked"
      fi
