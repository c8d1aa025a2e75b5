right:
  - |
    cd /opt/course
    yq '.contexts[].name' kubeconfig | sort -r > /opt/answers/contexts.txt
    grep -o 'https://<second>.*' kubeconfig > /opt/answers/server.txt
    yq -i '.contexts += [{ "name": "<colour>", "context": { "cluster": "<third>", "user": "<colleague>", "namespace": "<colour>" } }]' kubeconfig
    sed -i 's/^current-context:.*/current-context: <colour>/' kubeconfig
harmless:
  "kubectl config view: drop --minify": With this seed, the wanted cluster is the first, so the answer is the same.
  "unset: drop": The variable affects only the shell.
