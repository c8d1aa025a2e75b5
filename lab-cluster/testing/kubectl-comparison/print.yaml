# Output formats in detail: Go templates, JSONPath, custom columns, sorting and raw requests.
settleSeconds: 0
addons: false
files:
  name.tpl: "{{.metadata.name}}\n"
  name.path: "{.metadata.name}\n"
  uneven.txt: "NAME KIND\nmetadata.name\n"
  objects.yaml: |
    apiVersion: v1
    kind: List
    items:
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: web-10, labels: {set: a}}, data: {size: 1Gi, word: b, text: "grüße & more", secret: aGk=}}
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: web-2, labels: {set: a}}, data: {size: 900Mi, word: ab}}
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: web-02, labels: {set: a}}, data: {size: 2G, word: a}}
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: web, labels: {set: a}}, data: {size: "5", word: a1}}
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: web-a, labels: {set: a}}, data: {word: "x1", text: "red\e[31m\r"}}
    - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{name: a, port: 80}, {name: b, port: 443}, {name: c, port: 9}]}}
    - {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {ports: [{port: 5432}]}}
setup: |
  kubectl create -f objects.yaml
  # Long lists with equal keys show the order that Go's unstable sort gives them.
  for i in $(seq 100 179); do
    echo "{apiVersion: v1, kind: ConfigMap, metadata: {name: n$i, namespace: kube-public, labels: {long: 'yes', short: '$((i < 124))'}}, data: {few: '$((i * 7 % 5))', falling: '$((900 - i))', pairs: '$(((900 - i) / 2))', rising: '$((i / 3))', nearly: '$((i % 17 == 0 ? i - 40 : i / 2 * 2))', same: '1', pipe: '$((i < 140 ? i / 2 : (280 - i) / 2))', mixed: '$((i * i * 31 % 23))', skewed: '$((i % 20 == 0 ? 0 : i % 9 + 1))'}}"
    echo ---
  done | kubectl create -f -
commands: |
  kubectl get svc web -o go-template='{{and 1 2}} {{and 1 0 2}} {{or 0 "" "x"}} {{or 0 false}} {{not 0}} {{not .spec}}'
  kubectl get svc web -o go-template='{{range .spec.ports}}{{lt .port 80}} {{le .port 80}} {{gt .port 80}} {{ge .port 80}} {{ne .port 80}} {{eq .name "x" "b"}};{{end}}'
  kubectl get svc web -o go-template='{{eq .nope nil}} {{eq .kind nil}} {{eq .nope "a"}} {{lt "a" "b"}}'
  kubectl get cm web-10 -o go-template='{{len .data.text}} {{len .data}} {{slice .data.size 1}} {{slice .metadata.name 1 3}} {{urlquery .data.text}}'
  kubectl get svc web -o go-template='{{exists . "spec" "ports"}} {{exists . "spec" "nope"}} {{len (slice .spec.ports 1)}} {{index . "spec" "ports" 1 "name"}} {{index .spec "nope"}}'
  kubectl get svc web -o go-template='{{print 1 2 "a" 3 "b" "c"}}|{{println 1 "a" true}}|{{print}}'
  kubectl get svc web -o go-template='{{printf "%5d|%-5d|%05d|%x|%.2f|%f|%q|%.2s|%t|%v|%%|%5s" 1 2 3 255 1.5 0.5 "a" "abc" true .spec.type "x"}}'
  kubectl get svc web -o go-template='{{printf "%d %s %t %d %s" "a" true "b" .nope}} {{printf "%T %T %#v %s" .kind .spec .kind .spec.clusterIPs}}'
  kubectl get svc web -o go-template='{{range .spec.ports}}{{if eq .port 80}}{{continue}}{{end}}{{if eq .port 9}}{{break}}{{end}}{{.name}}{{end}}.'
  kubectl get svc web -o go-template='{{$n := "none"}}{{range $p := .spec.ports}}{{$n = $p.name}}{{$.kind}}{{end}}{{$n}} {{if true}}{{$n := "inner"}}{{$n}}{{end}} {{$n}}'
  kubectl get svc web -o go-template='{{range .nope}}x{{else}}empty{{end}} {{with .nope}}x{{else}}{{.kind}}{{end}} {{if .status.loadBalancer}}full{{else}}bare{{end}} {{.nope.deeper}}'
  kubectl get svc web -o go-template='{{range .spec.ports}}{{if eq .port 1}}a{{else if eq .port 80}}{{if true}}b{{end}}{{else if eq .port 443}}c{{else}}d{{end}}{{end}}'
  kubectl get svc web -o go-template='a  {{- /* note */ -}}  b {{`raw\n`}} {{"t\tab"}} {{-3}} {{true}} {{false}} {{.kind | printf "%s-%s" "x" | len}}'
  kubectl get svc web -o go-template="{{'a'}} {{\"}}\"}}"
  kubectl get svc web -o go-template='{{.kind'
  kubectl get svc web -o go-template='{{end}}'
  kubectl get svc web -o go-template='{{else}}'
  kubectl get svc web -o go-template='{{if}}{{end}}'
  kubectl get svc web -o go-template='{{}}'
  kubectl get svc web -o go-template='{{if 1}}a{{else}}b'
  kubectl get svc web -o go-template='{{if 1}}a{{else}}b{{else}}c{{end}}'
  kubectl get svc web -o go-template='{{(len .kind}}'
  kubectl get svc web -o go-template='{{.kind)}}'
  kubectl get svc web -o go-template='{{.metadata.a-b}}'
  kubectl get svc web -o go-template='{{"\q"}}'
  kubectl get svc web -o go-template='{{.nope}}' --allow-missing-template-keys=false 2>&1 | grep -o 'map has no entry for key "nope"' | tail -1
  kubectl get svc web -o go-template='{{.kind.x}}' 2>&1 | grep -o "can't evaluate field x in type interface {}" | tail -1
  kubectl get svc web -o go-template='{{1 2}}' 2>&1 | grep -o "can't give argument to non-function" | tail -1
  kubectl get svc web -o go-template='{{$x}}' 2>&1 | grep -o 'undefined variable ".x"' | tail -1
  kubectl get svc web -o go-template='{{range .kind}}{{end}}' 2>&1 | grep -o "range can't iterate over Service" | tail -1
  kubectl get svc web -o go-template='{{index .nope 1}}' 2>&1 | grep -o 'index of untyped nil' | tail -1
  kubectl get svc web -o go-template='{{len true}}' 2>&1 | grep -o 'len of type bool' | tail -1
  kubectl get svc web -o go-template='{{slice true}}' 2>&1 | grep -o "can't slice item of type bool" | tail -1
  kubectl get cm web-10 -o go-template='{{base64decode .data.secret}}'
  kubectl get cm web-10 -o go-template='{{base64decode .data.text}}' >/dev/null 2>&1
  kubectl get cm web -o go-template-file=name.tpl
  kubectl get cm web -o templatefile --template=name.tpl
  kubectl get cm web -o template='{{.kind}}'
  kubectl get cm web -o go-template
  kubectl get cm web -o jsonpath-file=name.path
  kubectl get cm web -o jsonpath --template='{.kind}'
  kubectl get cm web web-2 -o jsonpath-as-json='{.items[*].metadata.name}'
  kubectl get cm web -o JSON | head -3
  kubectl get cm web -o custom-columns=
  kubectl get cm web -o custom-columns-file=uneven.txt
  kubectl get cm web-a -o custom-columns=TEXT:.data.text,NAME:.metadata.name
  kubectl get svc -o 'custom-columns=:.metadata.name,PORTS:.spec.ports[*].port'
  kubectl get cm -l set=a --sort-by=.metadata.name -o name
  kubectl get cm -l set=a --sort-by=.data.size -o name
  kubectl get cm -l set=a --sort-by=.data.word --no-headers
  kubectl get svc --sort-by='.spec.ports[0].port' -o name
  kubectl get cm --sort-by=.nope -o name
  kubectl get cm -l set=none --sort-by=.nope -o name
  for key in few falling pairs rising nearly same pipe mixed skewed; do kubectl get cm -n kube-public -l long --sort-by=.data.$key -o jsonpath='{.items[*].metadata.name}{"\n"}'; done
  for key in few pairs rising pipe mixed; do kubectl get cm -n kube-public -l short=1 --sort-by=.data.$key -o jsonpath='{.items[*].metadata.name}{"\n"}'; done
  kubectl get cm,svc -l set=a --show-labels --no-headers
  kubectl get svc -A -L nope --show-kind
  kubectl get svc,ns -A --field-selector metadata.name=default
  kubectl get cm nope web --ignore-not-found -o name
  kubectl get cm nope nada --ignore-not-found -o yaml
  kubectl get cm -l set=none --ignore-not-found -o json
  kubectl get cm -l set=none --ignore-not-found
  kubectl get cm nope nada -o json
  kubectl get cm -l 'a in ('
  kubectl get cm ..
  kubectl get cm/web,svc
  kubectl get -l set=a
  kubectl get -f objects.yaml -l set=a -o name
  kubectl get -f objects.yaml -l 'a in ('
  kubectl get svc web --subresource=status -o jsonpath='{.kind}'
  kubectl get cm -l set=a -w --request-timeout=1s -o name
  kubectl get cm web -w --request-timeout=1 -o custom-columns=NAME:.metadata.name --sort-by=.metadata.name
  kubectl get cm web --watch-only --request-timeout=1s --sort-by=.metadata.name
  kubectl get svc -A -w --no-headers --request-timeout=1s | cut -c1-24
  kubectl get cm web -w --output-watch-events --request-timeout=1s -o jsonpath='{.type} {.object.metadata.name}'
  kubectl get cm -l set=none -w --request-timeout=1s
  kubectl get cm nope -w
  kubectl get cm --output-watch-events
  kubectl get --raw /version cm
  kubectl get --raw /version -w
  kubectl get --raw /version -l a=b
  kubectl get --raw /version -o json
  kubectl get --raw '/api/v1/namespaces/default/configmaps?labelSelector=set+in+(a)&fieldSelector=metadata.name=web-2' | grep -o '"name":"[^"]*"'
  kubectl get --raw '/api/v1/namespaces/default/configmaps?watch=1&timeoutSeconds=1&fieldSelector=metadata.name%3Dweb' | cut -d, -f1-3
  kubectl get --raw '/readyz?verbose&exclude=etcd&exclude=log' | grep excluded
  kubectl get --raw /healthz
  kubectl get --raw /metrics --as ann
  kubectl get endpoints --warnings-as-errors -o name
  kubectl get cm web --warnings-as-errors -o name
  kubectl get cm web -v=6 2>&1 | grep -o '"Response" verb.*configmaps/web" status="200 OK"'
  kubectl get cm nope -v=7 2>&1 | grep -o -e '"Request" verb.*configmaps/nope" headers=<' -e '"Response" status="404 Not Found"' -e 'Accept: application/json;as=Table' | sort -u
  kubectl get cm web -v=5 2>&1 | grep -c Response
  kubectl create cm sent -v=8 --dry-run=server 2>&1 | grep -o -e '"Request Body"' -e 'configmaps?dryRun=All&fieldManager=kubectl-create&fieldValidation=Strict' -e '"Response Body"' | sort -u
  for level in 7 8 9 10; do kubectl get cm -n kube-public -o name -v=$level 2>&1 | grep 'ConfigMapList' | grep -c 'truncated [0-9]* chars'; done
  kubectl get cm -l set=a --sort-by=.metadata.name
