right:
  - |
    kubectl -n <namespace> top pods -l tier=<colour> --no-headers | sort -k2 -n | tail -1 | cut -d' ' -f1 > /opt/answers/cpu.txt
    printf ' <second>/<guest>\n\n' > /opt/answers/memory.txt
    kubectl -n <second> get pods -o custom-columns=:spec.nodeName > /opt/answers/node.txt
