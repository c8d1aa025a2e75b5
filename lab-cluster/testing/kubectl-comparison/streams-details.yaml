# The rarer flags of logs, exec, cp and debug.
settleSeconds: 0
addons: false
files:
  site/index.html: "hello\n"
  pods.yaml: |
    apiVersion: v1
    kind: Pod
    metadata: {name: two, labels: {app: two}, annotations: {kubectl.kubernetes.io/default-container: gone}}
    spec:
      containers:
      - {name: a, image: busybox, command: [sh, -c, "seq 12; sleep 99999"], ports: [{name: dns, containerPort: 53}]}
      - {name: b, image: busybox, command: [sh, -c, "echo b; sleep 99999"]}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: done, labels: {app: done}}
    spec: {restartPolicy: Never, containers: [{name: a, image: busybox, command: [echo, one]}, {name: b, image: busybox, command: [echo, two]}]}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: probed, labels: {app: probed}, annotations: {note: a}}
    spec:
      nodeName: node-2
      initContainers: [{name: init, image: busybox, command: ["true"]}]
      containers:
      - name: a
        image: nginx
        args: [nginx, -g, daemon off;]
        livenessProbe: {tcpSocket: {port: 80}, periodSeconds: 600}
        readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 600}
        startupProbe: {tcpSocket: {port: 80}, periodSeconds: 600}
    ---
    {apiVersion: v1, kind: Pod, metadata: {name: choice-1, labels: {app: choice}}, spec: {nodeSelector: {disk: none}, containers: [{name: a, image: busybox}]}}
    ---
    {apiVersion: v1, kind: Pod, metadata: {name: choice-2, labels: {app: choice}}, spec: {containers: [{name: a, image: "ngnix:nope"}]}}
    ---
    {apiVersion: v1, kind: Pod, metadata: {name: choice-3, labels: {app: choice}}, spec: {readinessGates: [{conditionType: a/b}], containers: [{name: a, image: busybox, command: [sleep, "99999"]}]}}
    ---
    {apiVersion: v1, kind: Pod, metadata: {name: choice-4, labels: {app: choice}}, spec: {containers: [{name: a, image: busybox, command: [sh, -c, "hostname; sleep 99999"]}]}}
    ---
    {apiVersion: v1, kind: Service, metadata: {name: choice}, spec: {selector: {app: choice}, ports: [{name: dns, port: 53, protocol: UDP}]}}
setup: |
  kubectl apply -f pods.yaml
commands: |
  kubectl logs two --tail=1
  kubectl logs two -c a --tail=0
  kubectl logs -l app=two -c a
  kubectl logs -l app=two -c a --tail=-1 | wc -l
  kubectl logs two -c b --since=1h
  kubectl logs two -c b --since-time=2026-06-01T00:00:00Z
  kubectl logs two --all-containers -p --ignore-errors | sort
  kubectl logs done -f --all-containers --max-log-requests=2 | sort
  kubectl logs svc/choice
  kubectl exec svc/choice -- hostname
  kubectl delete pod choice-4 --force 2>/dev/null; kubectl exec svc/choice -- hostname
  kubectl delete pod choice-3 --force 2>/dev/null; kubectl logs svc/choice
  kubectl exec -t two -c a -- echo plain
  kubectl exec -itq two -- echo quiet
  kubectl get pod two -o yaml > two.yaml; kubectl exec -f two.yaml -c b -- hostname
  kubectl port-forward svc/choice nope
  kubectl port-forward svc/choice dns
  kubectl port-forward two 0
  kubectl port-forward two x:dns
  kubectl port-forward two 18080:53 --address=nope
  mkdir site/empty; ln -s index.html site/link; kubectl cp site two:/tmp/copy -c a --no-preserve 2>/dev/null; kubectl exec two -c a -- sh -c 'cd /tmp/copy; ls; readlink link'
  kubectl cp two:/tmp/../tmp/copy back/ -c a; ls back
  kubectl cp site/index.html two:page.html -c b; kubectl exec two -c b -- cat page.html
  kubectl cp site done:/tmp
  kubectl cp site other/two:/tmp
  kubectl debug two --image=busybox --profile=restricted -c r --arguments-only --image-pull-policy=Never -i --attach=false -- a; kubectl get pod two -o jsonpath='{.spec.ephemeralContainers}'
  kubectl debug two --image=busybox --profile=baseline -q --target=a; kubectl get pod two -o jsonpath='{.spec.ephemeralContainers[1].securityContext}{.spec.ephemeralContainers[1].targetContainerName}'
  kubectl exec two -- true 2>&1 | sed 's/debugger-...../debugger/'
  kubectl debug probed --copy-to=c-1 --profile=general --image=busybox -c new --share-processes=false; kubectl get pod c-1 -o jsonpath='{.metadata.labels}{.metadata.annotations} {.spec.shareProcessNamespace} {.spec.initContainers[*].name} {.spec.containers[*].name} {..periodSeconds} {..args}'
  kubectl debug probed --copy-to=c-2 --profile=baseline --set-image=init=alpine -c a --keep-labels --keep-annotations --keep-liveness --keep-readiness --keep-startup; kubectl get pod c-2 -o jsonpath='{.metadata.labels}{.metadata.annotations.note} {.spec.initContainers[*].image} {.spec.containers[*].image} {..periodSeconds}'
  kubectl debug probed --copy-to=c-3 --profile=sysadmin -c a --image=httpd --env=A=1 --keep-init-containers=false --same-node --replace; kubectl get pod probed c-3 -o jsonpath='{..nodeName} {..initContainers} {..containers[*].image} {..env} {..args} {..privileged}'
  kubectl debug c-2 --copy-to=c-4 -c a -- sh; kubectl get pod c-4 -o jsonpath='{.metadata.labels}{.metadata.annotations.note}{.spec.shareProcessNamespace} {.spec.initContainers[*].name} {..periodSeconds} {..containers[0].command}{..args}'
  kubectl debug node/node-1 --image=busybox --profile=netadmin -c tools -q -n kube-public; kubectl get pods -n kube-public -o jsonpath='{..hostNetwork} {..hostIPC} {..hostPath} {..containers[*].name} {..capabilities}'
  kubectl debug node/node-1 --image=busybox --profile=baseline -n kube-node-lease; kubectl get pods -n kube-node-lease -o jsonpath='{..hostNetwork} {..hostPath} {..capabilities} {..restartPolicy}'
  kubectl debug two --image=busybox --profile=general -c ended --attach -q -- sh -c 'sleep 5; echo ended'
  kubectl run gone --image=busybox --restart=Never --rm --attach -q --port=80 --expose -- sh -c 'sleep 5; echo hi'; kubectl get pod/gone svc/gone
  kubectl debug c-2 --copy-to=c-5 --profile=general --set-image='*=httpd'; kubectl get pod c-5 -o jsonpath='{.metadata.labels}{.metadata.annotations.note} {.spec.initContainers[*].image} {.spec.containers[*].image} {..periodSeconds}'
  kubectl debug c-2 --copy-to=c-6 --image=busybox -c new --keep-labels; kubectl get pod c-6 -o jsonpath='{.metadata.labels}'
