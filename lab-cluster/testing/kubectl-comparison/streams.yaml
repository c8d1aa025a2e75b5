# kubectl logs, exec, attach, cp, port-forward and debug.
settleSeconds: 30
files:
  site/index.html: "<h1>grüße</h1>\n"
  site/css/main.css: "h1 {}\n"
  pods.yaml: |
    apiVersion: v1
    kind: Pod
    metadata: {name: two, labels: {app: two}}
    spec:
      initContainers: [{name: setup, image: busybox, command: [echo, prepared]}]
      containers:
      - {name: a, image: busybox, command: [sh, -c, "seq 12; printf unfinished; sleep 99999"]}
      - {name: b, image: busybox, command: [sh, -c, "echo grüße; sleep 99999"], readinessProbe: {exec: {command: ["true"]}}}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: done, annotations: {kubectl.kubernetes.io/default-container: second}}
    spec:
      restartPolicy: Never
      containers: [{name: first, image: busybox, command: [echo, one]}, {name: second, image: busybox, command: [echo, two]}]
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: reader}
    spec:
      restartPolicy: Never
      containers: [{name: c, image: busybox, stdin: true, command: [sh, -c, "read line; echo got $line"]}]
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: crash}
    spec: {containers: [{name: c, image: busybox, command: [sh, -c, "echo no database; exit 3"]}]}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: waiting}
    spec: {nodeSelector: {disk: none}, containers: [{name: c, image: busybox}]}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: web, labels: {app: web}, annotations: {note: kept}}
    spec: {containers: [{name: nginx, image: "nginx:1.27", ports: [{name: http, containerPort: 80}]}]}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: web}
    spec: {selector: {app: web}, ports: [{port: 8000, targetPort: http}]}
setup: |
  kubectl apply -f pods.yaml
  kubectl create deployment greeter --image=busybox --replicas=2 -- sh -c 'echo hello; sleep 99999'
  kubectl create deployment none --image=busybox --replicas=0
  kubectl create configmap settings
commands: |
  kubectl logs two
  kubectl logs two b
  kubectl logs two -c setup
  kubectl logs two -c nope
  kubectl logs two --tail=2 -c a
  kubectl logs two -c a --limit-bytes=5
  kubectl logs two -c b --since=5s
  kubectl logs two -c b --since-time=yesterday
  kubectl logs two -c b --timestamps
  kubectl logs -l app=two -c a --prefix
  kubectl logs -l app=nothing
  kubectl logs two -l app=two
  kubectl logs two --all-containers --prefix | sort
  kubectl logs two --all-containers -c a
  kubectl logs done -f
  kubectl logs crash -p
  kubectl logs two -p -c a
  kubectl logs waiting
  kubectl logs nope
  kubectl logs
  kubectl logs deploy/greeter
  kubectl logs deploy/greeter --all-pods
  kubectl logs deploy/none --pod-running-timeout=1s
  kubectl logs cm/settings
  kubectl logs two --tail=-2
  kubectl logs -f -l app=two --all-containers --max-log-requests=2
  kubectl exec web -- hostname
  kubectl exec two -- sh -c 'echo out; echo err >&2; exit 7'
  echo abc | kubectl exec -i two -c b -- tr a-z A-Z
  kubectl exec -it svc/web -- ls /usr/share/nginx/html
  kubectl exec deploy/greeter -- nope 2>&1 | sed 's/"[0-9a-f]*"/ID/'
  kubectl exec web ls
  kubectl exec web
  kubectl exec web -c nope -- true
  kubectl exec done -- true
  kubectl exec waiting -- true
  kubectl exec nope -- true
  kubectl exec cm/settings -- true
  kubectl exec web --as=anna -- true
  echo hello | kubectl attach -it reader
  kubectl attach done
  kubectl attach web -c nope
  kubectl attach
  kubectl cp site web:/tmp && kubectl exec web -- find /tmp/site -type f | sort
  kubectl cp site/index.html two:/tmp/page.html && kubectl exec -q two -- cat /tmp/page.html
  kubectl cp default/web:/tmp/site back && cat back/index.html back/css/main.css
  kubectl cp web:/etc/hostname name.txt && cat name.txt
  kubectl cp web:/etc/hostname site
  kubectl cp web:/nope here # differs: the stock kubectl ends before the last message of tar arrives
  kubectl cp site web:/no/such/folder # differs: the stock kubectl sometimes also logs that its connection has closed
  kubectl cp nope web:/tmp
  kubectl cp site other
  kubectl cp site
  kubectl port-forward web
  kubectl port-forward svc/web 80
  kubectl port-forward web 18080:nope
  kubectl port-forward web 99999:80
  kubectl port-forward waiting 18080:80
  kubectl debug web --image=busybox --target=nginx -c tools --env A=1 -- sleep 999 && kubectl get pod web -o jsonpath='{.spec.ephemeralContainers}'
  kubectl debug web --image=busybox --profile=netadmin -- true && kubectl get pod web -o jsonpath='{.spec.ephemeralContainers[1].securityContext}'
  kubectl debug web --copy-to=copy --set-image='*=nginx:1.28' && kubectl get pod copy -o jsonpath='{.metadata.labels}{.metadata.annotations.note} {.spec.shareProcessNamespace} {.spec.containers[*].image}'
  kubectl debug two --copy-to=copy-2 --profile=general -c b -- sleep 9 && kubectl get pod copy-2 -o jsonpath='{.spec.shareProcessNamespace} {.spec.containers[1].readinessProbe}{.spec.containers[*].securityContext}{.spec.containers[1].command}'
  kubectl debug node/node-1 --image=busybox --profile=sysadmin -- true && kubectl get pods -l app.kubernetes.io/managed-by -o jsonpath='{..hostPID} {..hostPath} {..privileged} {.items[0].spec.tolerations} {.items[0].metadata.labels}'
  kubectl debug web
  kubectl debug web --image=busybox -t
  kubectl debug deploy/greeter --image=busybox --profile=general
  kubectl debug web --image=busybox --profile=nope
