# A page that lists and deletes pods with the rights of its ServiceAccount.
image: kiamol/ch17-kube-explorer
describedTags: [latest]
sizeMB: 50
ports: [80]
startTime: 600ms
memory: 35Mi
contents: busybox
executables: [dotnet]
scriptTools: [kubectl]
routes:
  - path: [/, /delete, /Delete, /serviceaccounts, /ServiceAccounts]
    script: |
      ns=${query_ns:-default}
      ask() { answer=$(kubectl -n "$ns" "$@" 2>&1) || { write_log "fail: $answer"; echo "<p>$answer</p>"; exit 1; }; }
      case $REQUEST_PATH in
        /)
          ask get pods -o name
          echo "<h1>Pods in $ns</h1><p><a href=\"/serviceaccounts?ns=$ns\">ServiceAccounts</a></p>"
          echo "$answer" | sed -n "s|^pod/\(.*\)|<li>\1 <a href=\"/delete?ns=$ns\&name=\1\">Delete</a></li>|p" ;;
        /?elete) ask delete pod --wait=false -- "$query_name"; echo "<p>$answer</p>" ;;
        *) ask get serviceaccounts -o name; echo "<h1>ServiceAccounts in $ns</h1><pre>$answer</pre>" ;;
      esac
  - { path: /*, status: 404, type: text/plain, text: "There is no page {path}.\n" }
