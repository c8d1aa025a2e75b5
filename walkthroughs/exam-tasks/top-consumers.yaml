title: Find the pods that use the most CPU and memory
items: [cka/resource-usage, ckad/monitoring]
lesson: requests-and-limits
minutes: 4
values:
  namespace: namespace
  second: namespace
  app: app
  other: app
  extra: app
  colour: colour
  shade: colour
  guest: app
cluster: { kubernetes: "1.37", preset: managed, workers: 2 }
start: |
  kubectl create namespace <namespace>
  kubectl create namespace <second>
  load() {
    kubectl -n $1 run $2 --labels=tier=$3 --image=polinux/stress \
      --overrides='{"spec":{"containers":[{"name":"main","image":"polinux/stress","resources":{"limits":{"cpu":"'$4'"}},
        "command":["stress","--cpu","1","--vm","1","--vm-bytes","'$5'"]}]}}'
  }
  load <namespace> <app> <colour> 400m 30M
  load <namespace> <other> <colour> 100m 60M
  load <namespace> <extra> <shade> 700m 40M
  load <second> <guest> <shade> 50m 600M
  sleep 60
text: |
  1. Of the pods with the label `tier=<colour>`, find the one that uses the most CPU. Write its name to `/opt/answers/cpu.txt`.
  2. Find the pod that uses the most memory in the whole cluster. Write `NAMESPACE/NAME` to `/opt/answers/memory.txt`.
  3. Write the name of the node that runs this second pod to `/opt/answers/node.txt`.
goals:
  - title: The file names the pod with the most CPU among those with the label
    points: 2
    file: /opt/answers/cpu.txt
    is: <app>
    ignore: ^pod/
  - title: The file names the pod with the most memory
    points: 2
    file: /opt/answers/memory.txt
    is: <second>/<guest>
  - title: The file names its node
    points: 1
    file: /opt/answers/node.txt
    sameAs: kubectl -n <second> get pod <guest> -o jsonpath='{.spec.nodeName}'
    ignore: ^node/
solution: |
  kubectl top pods -A -l tier=<colour> --sort-by=cpu --no-headers | awk 'NR == 1 { print $2 }' > /opt/answers/cpu.txt
  kubectl top pods -A --sort-by=memory --no-headers | awk 'NR == 1 { print $1 "/" $2 }' > /opt/answers/memory.txt
  kubectl -n <second> get pod <guest> -o jsonpath='{.spec.nodeName}' > /opt/answers/node.txt
explanation: |
  `kubectl top` shows what pods use now, and takes a selector and `--sort-by`. Requests and limits say nothing about that.
