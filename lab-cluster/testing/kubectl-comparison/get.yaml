# kubectl get, its output formats, and errors of the command line.
settleSeconds: 0
files:
  web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, labels: {app: web}, annotations: {note: "a <b> & c"}}
    spec:
      replicas: 3
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web, example.com/tier: front}}
        spec:
          containers:
          - {name: nginx, image: "nginx:1.27", ports: [{containerPort: 80}], resources: {requests: {cpu: 100m}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: web}
    spec: {type: NodePort, selector: {app: web}, ports: [{port: 80}]}
  more/config.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: settings}
    data: {"10": ten, "9": nine, greeting: "grüße", file.txt: "one\n  two\n", "on": "true"}
  more/deep/secret.json: |
    {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "login"}, "stringData": {"password": "s3cret"}}
  broken.yaml: "kind: [\n"
  unknown.yaml: "{apiVersion: example.com/v1, kind: Widget, metadata: {name: w}}\n"
  columns.txt: "NAME IMAGE\nmetadata.name spec.containers[0].image\n"
setup: |
  kubectl apply -f web.yaml -f more -R
  kubectl create namespace empty
  kubectl run solo --image=nginx:1.27 --labels=app=solo
  kubectl run typo --image=ngnix:nope
  kubectl create job once --image=busybox -- true
commands: |
  kubectl get pods
  kubectl get po -o wide
  kubectl get pods -A
  kubectl -n kube-system get pods --show-labels
  kubectl get pods -L app,example.com/tier --no-headers
  kubectl get pods -L example.com/tier
  kubectl get all
  kubectl get all -A -owide
  kubectl get all -n empty
  kubectl get deploy,svc,cm
  kubectl get deploy,svc web
  kubectl get deploy/web pod/solo svc/web
  kubectl get pods solo typo nope
  kubectl get pods nope nada
  kubectl get pod nope -n nowhere
  kubectl get pod nope --ignore-not-found
  kubectl get pod nope -o yaml
  kubectl get pods nope solo -o name
  kubectl get pv
  kubectl get nodes -o wide
  kubectl get ns,nodes -A
  kubectl get endpoints
  kubectl get Deployment.v1.apps
  kubectl get deployments.apps web --show-kind
  kubectl get sc,endpointslices,sa
  kubectl get pods -l 'app in (web,solo)'
  kubectl get pods -l 'app=='x'!'
  kubectl get pods --field-selector status.phase=Running
  kubectl get pods --field-selector spec.nope=1
  kubectl get pods --sort-by=.metadata.creationTimestamp
  kubectl get pods -A --sort-by metadata.name
  kubectl get pods --sort-by='.status.containerStatuses[0].restartCount' -o name
  kubectl get pods --sort-by=.nope
  kubectl get events
  kubectl get events --sort-by=.lastTimestamp
  kubectl get events -A --sort-by=.metadata.creationTimestamp
  kubectl get deploy web -o yaml
  kubectl get deploy web -o json --show-managed-fields
  kubectl get pods -o yaml
  kubectl get nodes -o json
  kubectl get cm settings -o yaml
  kubectl get cm settings -o json
  kubectl get cm/settings svc/web -o kyaml
  kubectl get pods -n empty -o yaml
  kubectl get all -o name
  kubectl get deploy web --subresource=scale
  kubectl get deploy web --subresource=scale -o yaml
  kubectl get deploy --subresource=status
  kubectl get -f web.yaml
  kubectl get -f more
  kubectl get -f more -R -o name
  cat more/config.yaml | kubectl get -f - -o jsonpath='{.kind}'
  kubectl get -f more/config.yaml -o jsonpath='{.kind}'
  kubectl get -f nope.yaml
  kubectl get -f broken.yaml
  kubectl get -f unknown.yaml
  kubectl get pods -f web.yaml
  kubectl get --raw /api/v1/namespaces/default/configmaps/settings
  kubectl get --raw '/readyz?verbose'
  kubectl get --raw /version
  kubectl get --raw /nope
  kubectl get pods -o jsonpath='{.items[*].metadata.name}'
  kubectl get pods -o jsonpath='{range .items[*]}{.metadata.name}{"\t"}{.status.podIP}{"\n"}{end}'
  kubectl get pods -o jsonpath='{range .items[*]}{range .spec.containers[*]}{.image}, {end}{"\n"}{end}'
  kubectl get nodes -o jsonpath='{.items[*].status.addresses[?(@.type=="InternalIP")].address}'
  kubectl get pods -o jsonpath="{.items[*]['metadata.name', 'status.phase']}"
  kubectl get pods -o jsonpath='{.items[*].spec..image}'
  kubectl get pods -o jsonpath='{.items[-1:].metadata.labels}{.items[0:4:2].metadata.name}'
  kubectl get svc web -o jsonpath='{.spec.ports[?(@.port>79)]} {.spec.nope}'
  kubectl get cm settings -o jsonpath='{.data.file\.txt}'
  kubectl get cm settings -o jsonpath-as-json='{.data}'
  kubectl get cm settings -o jsonpath='{.}'
  kubectl get pods -n empty -o jsonpath='{.items[0].metadata.name}'
  kubectl get cm settings -o jsonpath='{.nope}' --allow-missing-template-keys=false
  kubectl get pods -o jsonpath='{.items[0'
  kubectl get pods -o jsonpath='{.items'
  kubectl get pods -o jsonpath
  kubectl get secret login -o jsonpath='{.data.password}' | base64 -d
  kubectl get secret login -o go-template='{{.data.password | base64decode}}'
  kubectl get pods -o go-template='{{range $i, $p := .items}}{{$i}} {{printf "%-30s" .metadata.name}}{{if eq .status.phase "Running"}}up{{else if .status.podIP}}ip{{else}}down{{end}}{{"\n"}}{{end}}'
  kubectl get svc web --template='{{(index .spec.ports 0).port}} {{len .spec.ports}} {{.spec.selector}} {{.nope}}'
  kubectl get cm settings -o go-template='{{range $k, $v := .data}} {{- $k}}={{$v}};{{end}}'
  kubectl get pods -o go-template='{{range .items}}'
  kubectl get pods -o go-template='{{nope}}'
  kubectl get pods -o custom-columns=NAME:.metadata.name,NODE:.spec.nodeName,PORTS:.spec.containers[*].ports,X:.nope
  kubectl get nodes -o custom-columns='NAME:metadata.name,TAINTS:.spec.taints[*].key' --no-headers
  kubectl get pods -o custom-columns-file=columns.txt
  kubectl get pods -o custom-columns=NAME
  kubectl get pods -o table
  kubectl get pods -o yaml --show-labels
  kubectl get cm -w --request-timeout=1s | sed "s,[0-9ms]*$,,"
  kubectl get cm settings -w --output-watch-events --request-timeout=1s | sed "s,[0-9ms]*$,,"
  kubectl get cm,svc -w
  kubectl get
  kubectl get pdos
  kubectl get widgets.example.com
  kubectl get pod solo -A
  kubectl get pod solo -l app=web
  kubectl get pod pod/solo
  kubectl get pod/a/b
  kubectl get pod/
  kubectl get all web
  kubectl get tokenreviews
  kubectl get pods --as jane
  kubectl get all --as system:serviceaccount:default:default
  kubectl get pods --as-group dev
  kubectl get pods --context nope
  kubectl get pods --user nope
  kubectl get pods --kubeconfig nope
  kubectl get pods --nope
  kubectl get pods -x
  kubectl get pods -n
  kubectl get pods --watch=maybe
  kubectl get pods --request-timeout=soon
  kubectl gett pods
  kubectl list pods
  kubectl frobnicate
  kubectl get --help # differs: the help texts are our own, and shorter
  kubectl get pods,nope
  kubectl get pods,pods -o name
  kubectl get POD solo -o=NAME
  kubectl get pods ''
  kubectl get pods -n ''
  kubectl get pods --namespace=kube-system --selector=k8s-app=kube-dns --output=wide
  kubectl get pods --all
  kubectl get pod solo --field-selector status.phase=Running
  kubectl get pod/solo -l app=web
  kubectl get pod/solo deploy/web pod/typo --no-headers
  kubectl get nodes node-1 -A
  kubectl get ns nope -o json --ignore-not-found
  kubectl get pods -n empty -o name
  kubectl get pods -n empty -o custom-columns=A:.metadata.name
  kubectl get pods -l app=nope -A
  kubectl get pods -l '!app'
  kubectl get cs
  kubectl get crd
  kubectl get --raw /apis/apps/v1 | head -c 300
  kubectl get --raw '/api/v1/pods?labelSelector=app%3Dsolo' | head -c 120 | cut -d, -f1,2
  kubectl get deploy,cm -o custom-columns=KIND:.kind,NAME:.metadata.name
  kubectl get pods -o 'custom-columns=NAME:.metadata.name,READY:.status.conditions[?(@.type=="Ready")].status,IMAGE:.spec..image'
  kubectl get pods -A -o custom-columns=N:.metadata.name --sort-by=.spec.nodeName
  kubectl get nodes --sort-by=.status.capacity.cpu
  kubectl get pods --sort-by=.spec.containers # differs: a stock kubectl crashes with a log line
  kubectl get pods -o jsonpath="{.items[?(@.metadata.name=='solo')].spec.containers[*].name}"
  kubectl get pods -o jsonpath='{.items[*].spec.containers[*].resources}'
  kubectl get pods -o jsonpath='{.items.metadata.name}'
  kubectl get pods -o jsonpath='items[0]'
  kubectl get pods -o jsonpath='{items[0].kind}' 2>&1 | head -3
  kubectl get pods -o jsonpath='{$.items[0,1].metadata.name}{"\n"}'
  kubectl get nodes -o jsonpath="{.items[0].metadata.labels['kubernetes\.io/os']}"
  kubectl get svc web -o jsonpath='{.spec.selector.*}{.spec.ports[0].nodePort}'
  kubectl get pod solo -o jsonpath='{.status.conditions[0].lastProbeTime}'
  kubectl get pod solo -o jsonpath='{.spec[0]}' 2>&1 | head -1
  kubectl get pods -o go-template --template='{{range .items}}{{with .metadata.labels.app}}{{.}}{{else}}-{{end}} {{if and .status.podIP (not .metadata.ownerReferences)}}bare{{end}}{{println}}{{end}}'
  kubectl get svc web -o go-template='{{index .spec.ports 5}}' # differs: errors of Go templates print no copy of the object
  kubectl get secret login -o yaml
  kubectl get clusterrole view -o yaml
  kubectl get events -o yaml --field-selector involvedObject.name=typo
  kubectl get events --field-selector type=Warning -o wide
  kubectl get leases,csinodes,priorityclasses -A
  kubectl get pods -v=nope
  kubectl --help | tail -1
  kubectl get pods --token=abc -o name
  kubectl get pods --server-print=false # differs: tables always come from the server
  kubectl config nope
  kubectl auth nope
  kubectl top nope 2>&1 | tail -1
  kubectl top pod solo typo
  kubectl rollout nope
  kubectl describe pod/solo -n nowhere
  kubectl describe pod solo --as jane
  kubectl describe -f web.yaml
  kubectl describe all -l app=web
  kubectl describe pod solo -o yaml
  kubectl describe events -n kube-system | head -40
  kubectl describe pod web- -A
  kubectl explain pod.metadata.labels
  kubectl explain cj.spec.jobTemplate.spec.template.spec.restartPolicy
  kubectl explain secret.data
  kubectl explain pod.spec.tolerations --recursive
  kubectl explain Ingress.spec.rules.http.paths
  kubectl auth can-i create deployments.apps -n empty --as system:serviceaccount:empty:default
  kubectl auth can-i get pods/log
  kubectl auth can-i --list --no-headers -n kube-system --as system:serviceaccount:kube-system:coredns
  kubectl wait --for=condition=complete job/once
  kubectl wait --for=condition=ready nodes --all
  kubectl wait -f web.yaml --for=create
  kubectl wait pod/solo
  kubectl events -o name --for job/once # differs: a stock kubectl prints no names here
  kubectl plugin list # differs: the stock kubectl came with the plugin kubectl-convert
