title: Add a worker to a cluster
items: [cka/kubeadm]
lesson: kubeadm
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  colour: colour
  word: token
  node: [node-1, node-2]
start: |
  kubectl drain <node> --ignore-daemonsets
  ssh <node> kubeadm reset -f
  kubectl delete node <node>
text: |
  The machine `<node>` is prepared, but is not part of the cluster. `ssh NAME` opens a shell on it, and on `control-plane`.

  1. Create a bootstrap token with the description `<word>` that is valid for `2h`.
  2. Join the machine as a worker.
  3. `kubectl get nodes` must show the role `<colour>` for it.
goals:
  - title: The token exists
    points: 1
    run: |
      kubectl -n kube-system get secrets --field-selector type=bootstrap.kubernetes.io/token -o json |
        jq -r '.items[] | select((.data.description // "" | @base64d) == "<word>" and .data.expiration) |
          ((.data.expiration | @base64d | fromdate) - (.metadata.creationTimestamp | fromdate)) / 60 | "\(round) minutes"'
    about: the lifetime of the token with the description <word>
    matches: ^120 minutes$
    wanted: 120 minutes
  - title: The node is Ready
    points: 4
    object: node/<node>
    condition: Ready
  - title: It has the role
    points: 1
    run: kubectl get node <node> --no-headers | awk '{ print $3 }'
    about: the roles of <node>
    matches: (^|,)<colour>(,|$)
    wanted: the role <colour>
solution: |
  join=$(ssh control-plane sudo kubeadm token create --ttl=2h --description=<word> --print-join-command)
  ssh <node> sudo $join
  kubectl label node <node> node-role.kubernetes.io/<colour>=
explanation: |
  The token lets the kubelet ask for its own certificate, and the hash lets it trust the cluster. A role is only a label.
