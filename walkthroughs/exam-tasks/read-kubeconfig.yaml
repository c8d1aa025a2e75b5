title: Read and extend a kubeconfig
items: [cka/rbac, ckad/access]
lesson: fast-kubectl
minutes: 4
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  second: namespace
  third: namespace
  app: app
  other: app
  extra: app
  person: person
  colleague: person
  colour: colour
  token: token
  word: token
start: |
  mkdir -p /opt/course
  export KUBECONFIG=/opt/course/kubeconfig
  for name in <namespace> <second> <third>; do
    kubectl config set-cluster $name --server=https://$name.example:6443
  done
  kubectl config set-credentials <person> --token=<token>
  kubectl config set-credentials <colleague> --token=<word>
  kubectl config set-context <app> --cluster=<second> --user=<person>
  kubectl config set-context <other> --cluster=<namespace> --user=<colleague>
  kubectl config set-context <extra> --cluster=<third> --user=<person>
  kubectl config use-context <other>
text: |
  Work with the kubeconfig `/opt/course/kubeconfig`. Its clusters cannot be reached.

  1. Write the names of all its contexts to `/opt/answers/contexts.txt`, one on each line.
  2. Write the URL of the server of the context `<app>` to `/opt/answers/server.txt`.
  3. Add the context `<colour>` for the cluster `<third>`, the user `<colleague>` and the namespace `<colour>`. Make it the current
     one. It does not belong in the file of step 1.
goals:
  - title: The file lists the three contexts
    points: 1
    file: /opt/answers/contexts.txt
    is: [<app>, <other>, <extra>]
    anyOrder: true
  - title: The file has the server
    points: 1
    file: /opt/answers/server.txt
    is: https://<second>.example:6443
  - title: The new context is the current one
    points: 2
    all:
      - run: |
          kubectl --kubeconfig /opt/course/kubeconfig config view --minify -o jsonpath="{.contexts[0].name} {.contexts[0].context['cluster','user','namespace']}"
        is: <colour> <third> <colleague> <colour>
        about: the name, cluster, user and namespace of the current context in /opt/course/kubeconfig
      - run: kubectl --kubeconfig /opt/course/kubeconfig config get-contexts -o name
        about: the contexts in /opt/course/kubeconfig
        contains: [<app>, <other>, <extra>]
solution: |
  export KUBECONFIG=/opt/course/kubeconfig
  kubectl config get-contexts -o name > /opt/answers/contexts.txt
  kubectl config view --minify --context=<app> -o jsonpath='{.clusters[0].cluster.server}' > /opt/answers/server.txt
  kubectl config set-context <colour> --cluster=<third> --user=<colleague> --namespace=<colour>
  kubectl config use-context <colour>
  unset KUBECONFIG
explanation: |
  A context joins a cluster, a user and a namespace. `config view --minify` shows only the entries of one context.
