# The kubeconfig in detail: its commands, merged files, credentials, and the completion of command lines.
settleSeconds: 0
addons: false
files:
  ca.crt: "authority\n"
  me.key: "key\n"
  broken: "clusters: [\n"
  one: |
    current-context: a
    contexts: [{name: a, context: {cluster: a, user: a, namespace: first}}, {name: lost, context: {cluster: gone}}]
    users: [{name: a, user: {token: first}}]
  two: |
    current-context: b
    clusters: [{name: a, cluster: {server: 'https://a.example.com'}}]
    contexts: [{name: a, context: {cluster: a, user: a, namespace: second}}, {name: b, context: {cluster: a}}]
setup: |
  kubectl create serviceaccount robot
  kubectl create namespace shop
  kubectl create deployment web --image=nginx --replicas=0
  kubectl run two --image=nginx --overrides='{"spec":{"nodeSelector":{"disk":"none"},"initContainers":[{"name":"setup","image":"busybox"}]}}'
commands: |
  KUBECONFIG=one:two kubectl config view --minify --raw
  KUBECONFIG=two::one:two kubectl config get-contexts
  KUBECONFIG=one:two kubectl config view --minify --context=b
  KUBECONFIG=one:two kubectl config view --minify --context=lost
  KUBECONFIG=one:two kubectl config view --minify --context=nope
  KUBECONFIG=none kubectl config view --minify
  KUBECONFIG=none kubectl config set-context --current --namespace=a
  KUBECONFIG=one:two kubectl config set-context b --namespace=changed; grep -c changed one two
  KUBECONFIG=missing:two:one kubectl config set-context c --user=a; grep -c 'name: c' one two
  KUBECONFIG=new-1:new-2 kubectl config set-context c; ls new-?
  KUBECONFIG=new-2:two kubectl config unset current-context; grep current-context two
  KUBECONFIG=one kubectl config rename-context a lost
  KUBECONFIG=one kubectl config rename-context lost found; grep current-context one
  KUBECONFIG=one kubectl config delete-context found
  KUBECONFIG=one kubectl config set-context a --namespace=; cat one
  KUBECONFIG=broken kubectl config view
  kubectl config view --kubeconfig=nope # differs: stock shows a missing file as an empty one
  kubectl config view extra
  kubectl config get-contexts -o yaml
  kubectl config set-context a --current
  for words in 'set-context a b' 'set-cluster' 'set-credentials a b' 'set a' 'unset' 'use-context' 'rename-context a'; do kubectl config $words 2>&1 | grep -io 'unexpected args.*' | cut -c2-; done
  kubectl config delete-user 2>&1 | grep '^error'
  KUBECONFIG=$PWD/sub/own kubectl config set-cluster a --server=https://a.example.com --certificate-authority=./ca.crt; cat sub/own
  KUBECONFIG=sub/own kubectl config view --flatten
  KUBECONFIG=sub/own kubectl config set-cluster a --certificate-authority=$PWD/ca.crt --embed-certs; cat sub/own
  KUBECONFIG=sub/own kubectl config set-cluster a --certificate-authority=ca.crt; cat sub/own
  KUBECONFIG=sub/own kubectl config set-cluster b --insecure-skip-tls-verify; KUBECONFIG=sub/own kubectl config view -o jsonpath='{.clusters[1]}'
  KUBECONFIG=sub/own kubectl config set clusters.b.insecure-skip-tls-verify false; KUBECONFIG=sub/own kubectl config view -o jsonpath='{.clusters[1]}'
  KUBECONFIG=sub/own kubectl config set clusters.b.insecure-skip-tls-verify true; KUBECONFIG=sub/own kubectl config view -o jsonpath='{.clusters[1]}'
  KUBECONFIG=sub/own kubectl config set-credentials u --username=ann --password=secret --client-key=me.key; KUBECONFIG=sub/own kubectl config view -o jsonpath='{.users}'
  KUBECONFIG=sub/own kubectl config set current-context x; KUBECONFIG=sub/own kubectl config current-context
  KUBECONFIG=sub/own kubectl config set clusters.a x # differs: stock prints addresses of its memory
  KUBECONFIG=sub/own kubectl config set nope.a x # differs: stock names a type of Go
  KUBECONFIG=sub/own kubectl config unset contexts.nope.namespace
  KUBECONFIG=sub/own kubectl config unset clusters.a; KUBECONFIG=sub/own kubectl config get-clusters
  KUBECONFIG=sub/own kubectl config delete-cluster b
  kubectl config set-credentials robot --token="$(kubectl create token robot)"; kubectl auth whoami --user=robot -o jsonpath='{.status.userInfo.username}'
  kubectl config set-credentials wrong --token=abc; kubectl get cm --user=wrong --token="$(kubectl create token default)"
  kubectl create token robot > $HOME/token; kubectl config set users.filed.tokenFile $HOME/token; kubectl get cm --user=filed
  kubectl config set users.lost.client-certificate /no/such.crt; kubectl get cm --user=lost 2>&1 | grep -o 'unable to read client-cert.*'
  kubectl config set-context shop --cluster=kubelab --user=kubelab-admin --namespace=shop; kubectl get pods --context=shop
  kubectl get pods --context=shop -n default --cluster=kubelab -o name
  kubectl __complete config delete-user w 2>/dev/null
  kubectl __complete config set-cluster '' 2>/dev/null # differs: ours completes more
  kubectl __complete get pods --context s 2>/dev/null
  kubectl __complete get pods --user=r 2>/dev/null
  kubectl __complete get pods --namespace=s 2>/dev/null
  kubectl __complete get pods,deplo 2>/dev/null
  kubectl __complete get deploy -n shop '' 2>/dev/null
  kubectl __complete get nope '' 2>/dev/null
  kubectl __complete get pod/two deplo 2>/dev/null
  kubectl __complete cordon node- 2>/dev/null
  kubectl __complete logs two -c '' 2>/dev/null # differs: ours completes more
  kubectl __complete logs deploy/web --container=n 2>/dev/null # differs: ours completes more
  kubectl __complete logs pod/t 2>/dev/null
  kubectl __complete get --show-l 2>/dev/null | cut -f1
  kubectl __complete rollout re 2>/dev/null | cut -f1
  kubectl __complete get --kubeconfig '' 2>/dev/null
