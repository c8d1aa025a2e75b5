# A page whose colour is the first word of the pod's name.
# Simplified: it ignores the variables for slow requests, queues and draining.
image: jpetazzo/color
describedTags: [latest]
sizeMB: 8
ports: [80]
portFrom: [PORT]
startTime: 20ms
memory: 3Mi
contents: busybox
executables: [/webcolor]
tools: [apk]
requestLog: "{client} {method} {path}"
routes:
  - { path: [/alivez, /readyz], type: text/plain, text: "ok\n" }
  - path: /*
    script: |
      namespace=${NAMESPACE:-$(cat /var/run/secrets/kubernetes.io/serviceaccount/namespace 2> /dev/null)}
      answer="Pod $namespace/$HOSTNAME has served $REQUEST_PATH to $REQUEST_CLIENT."
      case $header_accept in
        *text/html*) echo "<body style=\"background: ${HOSTNAME%%-*}\"><p style=\"background: white\">$answer</p></body>" ;;
        *) echo "$answer" ;;
      esac
