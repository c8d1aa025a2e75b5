# The commands about the API and about kubectl itself: explain, discovery, the kubeconfig and completion.
settleSeconds: 0
files:
  client.crt: "not a certificate\n"
commands: |
  kubectl explain pod
  kubectl explain pods.spec
  kubectl explain pod.spec.containers
  kubectl explain pod.spec.containers.imagePullPolicy
  kubectl explain pod.spec.containers.resources.limits
  kubectl explain deploy.spec.strategy --recursive
  kubectl explain deployment --recursive
  kubectl explain deployments.apps.spec.replicas
  kubectl explain svc.spec.ports.targetPort
  kubectl explain pv.spec.accessModes
  kubectl explain hpa.spec --api-version=autoscaling/v1
  kubectl explain netpol.spec.ingress.from
  kubectl explain pod.spec.nope
  kubectl explain pod --api-version=apps/v1
  kubectl explain nope
  kubectl explain
  kubectl api-resources
  kubectl api-resources -o wide --namespaced=false
  kubectl api-resources --api-group=apps -o name
  kubectl api-resources --verbs=list,watch --sort-by=kind --no-headers
  kubectl api-resources --api-group=batch -o yaml
  kubectl api-versions
  kubectl version | tail -2
  kubectl version --client | cut -d. -f1,2
  kubectl version -o json | grep -A9 serverVersion
  kubectl version --short
  kubectl cluster-info
  kubectl config view
  kubectl config current-context
  kubectl config get-contexts
  kubectl config set-context --current --namespace=kube-system
  kubectl get deploy
  kubectl config view --minify -o jsonpath='{..namespace}'
  kubectl config set-credentials jane --token=abc
  kubectl config set-context dev --cluster=kubelab --user=jane
  kubectl config get-contexts
  kubectl config get-contexts -o name
  kubectl config get-contexts dev nope --no-headers
  kubectl config use-context dev
  kubectl get pods
  kubectl get pods --context kubernetes-admin@kubelab -o name
  kubectl config view -o json
  kubectl config view --minify
  kubectl config use-context nope
  kubectl config rename-context dev test
  kubectl config rename-context dev test
  kubectl config set contexts.test.namespace shop
  kubectl config unset users.jane.token
  kubectl config set-credentials bob --client-certificate=client.crt --embed-certs
  kubectl config get-users
  kubectl config get-clusters
  kubectl config delete-context test
  kubectl config delete-user jane
  kubectl config delete-cluster nope
  kubectl config view
  kubectl config use kubernetes-admin@kubelab
  kubectl config set-context
  kubectl --kubeconfig other config set-cluster far --server=https://far.example.com; cat other
  KUBECONFIG=other:$HOME/.kube/config kubectl config view
  KUBECONFIG=empty kubectl config view
  KUBECONFIG=empty kubectl config current-context
  kubectl __complete get dep 2>/dev/null
  kubectl __complete get nodes node-1 '' 2>/dev/null
  kubectl __complete get pods -n kube-p 2>/dev/null
  kubectl __complete describe deploy/co 2>/dev/null
  kubectl __complete config use-context '' 2>/dev/null
  kubectl __complete config get-c 2>/dev/null
