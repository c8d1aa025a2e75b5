# A page with a button that asks the Service numbers-api for a number.
image: kiamol/ch03-numbers-web
sizeMB: 47
ports: [80]
portFrom: [ASPNETCORE_URLS]
startTime: 600ms
memory: 25Mi
contents: busybox
executables: [dotnet]
scriptTools: [curl]
env: { RngApi__Url: "http://numbers-api/sixeyed/kiamol/master/ch03/numbers/rng" }
logs:
  - { after: 590ms, line: "info: The numbers page is ready" }
routes:
  - path: /
    script: |
      ask() {
        [ -n "$http_proxy" ] || { curl -fsm 5 "$1"; return; }
        url=${1#http://} proxy=$http_proxy
        unset http_proxy
        curl -fsm 5 -H "Host: ${url%%/*}" "${proxy%/}/${url#*/}"
      }
      echo "<body style=\"font-family: sans-serif; background: $BACKGROUND\"><h1>Random numbers</h1>"
      if [ "$REQUEST_METHOD" != POST ]; then
        echo '<form method="post"><button>Go</button></form>'
      elif number=$(ask "$RngApi__Url") && [ -n "$number" ]; then
        echo "<p>Your number is $number. It came from $RngApi__Url.</p>"
      else
        echo "<p>The API at $RngApi__Url is unavailable.</p>"
      fi
  - { path: /*, status: 404, type: text/plain, text: "There is no page {path}.\n" }
variants:
  - { tags: [latest], env: { BACKGROUND: white } }
  - { tags: [v2], env: { BACKGROUND: palegreen } }
