right:
  - |
    echo pod/<extra> > /opt/answers/lost.txt
    kubectl cordon <node>
    kubectl -n <namespace> rollout restart deployment
    kubectl -n <namespace> rollout status deployment/<app>
    kubectl -n <namespace> delete pod <extra>
    kubectl drain <node> --ignore-daemonsets --delete-emptydir-data
wrong:
  - append: kubectl -n <namespace> delete deployment <other>
harmless:
  "kubectl drain: drop": This command only helps to find the answer.
