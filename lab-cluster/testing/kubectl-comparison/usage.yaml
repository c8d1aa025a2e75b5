# Wrong command lines: each check of flags and arguments, with its message and exit code.
settleSeconds: 0
addons: false
files:
  cm.yaml: "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}\n"
  empty.yaml: "# nothing\n"
  texts/note.txt: "note\n"
  folder/kustomization.yaml: "resources: []\n"
setup: |
  kubectl apply -f cm.yaml
  kubectl create deployment web --image=nginx --replicas=0
  kubectl create deployment api --image=nginx --replicas=0
  kubectl run one --image=nginx --overrides='{"spec":{"nodeSelector":{"disk":"none"}}}'
commands: |
  kubectl get cm ---x
  kubectl get cm --selector
  kubectl get cm settings --no_headers -oname
  kubectl get cm -Al a=b
  kubectl get cm -A=false -l=a=b
  kubectl get cm -Ax
  kubectl get cm --chunk-size=99999999999999999999
  kubectl get cm settings --no-headers=F -L '"a,b",c' -L d | head -1
  kubectl get cm --as ann --as-group a --as-group b --as-uid 7
  kubectl auth whoami --as ann --as-uid 7
  kubectl get cm --as-uid 7
  kubectl -n default --request-timeout 9s get --no-headers cm settings -o name
  kubectl rm pods
  kubectl ps
  kubectl desc
  kubectl APPLY
  kubectl api-resources pods
  kubectl api-resources --sort-by=age
  kubectl api-resources -o table
  kubectl api-resources --api-group=apps --sort-by=name -o name
  kubectl api-resources --api-group=policy -o json
  kubectl api-resources --api-group= --namespaced --verbs=delete --categories=all
  kubectl api-versions v1
  kubectl version now
  kubectl version -o wide
  kubectl version --client -o yaml | grep -e Version: -e ' m..or:' | grep -v -e goV -e gitV
  kubectl completion
  kubectl explain pod svc
  kubectl explain pod -o yaml
  kubectl explain pod.spec.hostname.
  kubectl explain deployments.apps.spec.paused
  kubectl explain crd.spec.versions.schema.openAPIV3Schema.not --recursive | head -24 # differs: stock lists a type that contains itself one level deeper
  kubectl apply -f cm.yaml --server-side --dry-run=client
  kubectl apply -f cm.yaml --server-side --force
  kubectl apply -f cm.yaml --force --dry-run=server
  kubectl apply -f cm.yaml --all -l a=b
  kubectl apply -f cm.yaml --prune --all --force
  kubectl apply -f cm.yaml --prune --all --server-side
  kubectl apply -f cm.yaml --prune --all --prune-allowlist=ConfigMap # differs: stock rejects the list before it applies the file
  kubectl apply -f cm.yaml --validate=maybe
  kubectl apply -f cm.yaml --dry-run=true
  kubectl apply -f cm.yaml --dry-run=false
  kubectl apply -f empty.yaml
  kubectl apply -f texts
  kubectl apply -f nope.yaml -f nada.yaml
  kubectl apply -k folder -R
  kubectl apply view-last-applied cm/settings -o wide
  kubectl apply view-last-applied cm/nope
  kubectl create -f empty.yaml
  kubectl create --raw /api/v1/namespaces
  kubectl create --raw /api/v1/namespaces -f cm.yaml -f empty.yaml
  kubectl replace -f empty.yaml # differs: stock accepts an empty file here
  kubectl replace -f cm.yaml --grace-period=0
  kubectl replace -f cm.yaml --timeout=1s
  kubectl replace -f cm.yaml --force --dry-run=client
  kubectl delete cm settings --now --grace-period=5
  kubectl delete cm settings --force --grace-period=1
  kubectl delete cm settings -o yaml
  kubectl delete cm --all -l a=b # differs: stock has other words for the same error
  kubectl delete cm --all --field-selector metadata.name=a # differs: stock has other words for the same error
  kubectl delete cm settings --all
  kubectl delete -l a=b
  kubectl patch cm settings -p '{}' --patch-file=cm.yaml
  kubectl patch cm settings --patch-file=nope.yaml
  kubectl patch cm settings --local -p '{}'
  kubectl patch -f cm.yaml --local --dry-run=server -p '{}'
  kubectl patch -f empty.yaml -p '{}'
  kubectl patch cm settings -p 'a: [b'
  kubectl label cm settings --list -o yaml
  kubectl label a=b
  kubectl label cm settings a=b=c
  kubectl label cm settings a=b a-
  kubectl label deploy --all a=b --resource-version=1
  kubectl label cm settings a=b --local # differs: stock has other words for the same error
  kubectl label cm --all -l a=b c=d
  kubectl annotate cm settings a=b a-
  kubectl annotate cm settings
  kubectl scale deploy web --replicas=1 --current-replicas=-2
  kubectl scale deploy web api --replicas=1 --resource-version=1
  kubectl scale deploy web --replicas=1 --resource-version=1 2>&1 | sed 's/was [0-9]*/was N/'
  kubectl scale deploy nope nada --replicas=1
  kubectl scale deploy -l a=b --replicas=1
  kubectl autoscale deploy web --max=0
  kubectl autoscale deploy web --min=3 --max=2
  kubectl autoscale deploy web --max=2 --cpu=5% --cpu-percent=5
  kubectl autoscale deploy web --max=2 --cpu=x%
  kubectl autoscale deploy web --max=2 --memory=much
  kubectl rollout status deploy/web --revision=-1
  kubectl rollout history deploy/web --revision=-1
  kubectl rollout resume pod/one
  kubectl rollout undo pod/one
  kubectl set image deploy/web '*=a' b=c
  kubectl set image deploy/web nginx-
  kubectl set sa
  kubectl set selector
  kubectl set env A=1
  kubectl set env deploy/web A=1 deploy/api
  kubectl set env deploy/web --list -o yaml
  kubectl set env deploy/web --keys=a A=1
  kubectl set env deploy/web A=1 A-
  kubectl set env deploy/web -e A
  kubectl set env deploy/web -e =1
  kubectl set env deploy/web --from=pod/one
  kubectl set resources deploy web --limits=cpu
  kubectl taint a=b:NoSchedule
  kubectl taint node node-1
  kubectl taint node a=b:NoSchedule
  kubectl taint node a=b:NoSchedule node-1
  kubectl taint node --all -l a=b a=b:NoSchedule
  kubectl taint node node-1 a=b:NoSchedule a=c:NoSchedule
  kubectl taint node node-1 a=b:NoSchedule a:NoSchedule-
  kubectl taint node node-1 a:b:NoSchedule
  kubectl taint node node-1 a=b=c:NoSchedule
  kubectl taint node node-1 'a=b c:NoSchedule'
  kubectl taint node node-1 'a b=c:NoSchedule'
  kubectl cordon node-1 -l a=b
  kubectl cordon pod/one
  kubectl drain
  kubectl certificate approve
  kubectl edit cm settings -o wide # differs: stock has other words for the same error
  kubectl edit secrets
  KUBE_EDITOR=false kubectl edit cm settings 2>&1 | sed 's/edit-[0-9]*/edit/' # differs: ours keeps the file
  KUBE_EDITOR=no-such-editor kubectl edit cm settings 2>&1 | sed 's/edit-[0-9]*/edit/'
  kubectl expose deploy web --port=80 --session-affinity=Sticky
  kubectl expose deploy web --port=http
  kubectl expose deploy web --port=80 -l a
  kubectl expose deploy web --port=80 -l =a
  kubectl run b --image=
  kubectl run b --image=nginx -t
  kubectl run b --image=nginx --expose
  kubectl run b --image=nginx -i --dry-run=client
  kubectl run b --image=nginx --image-pull-policy=Often
  kubectl run b --image=nginx --annotations=a
  kubectl run b --image=nginx --port=http
  kubectl run b --image=nginx --overrides='{'
  kubectl run b --image=nginx --overrides='{}' --override-type=yaml
  kubectl auth can-i --list -q
  kubectl auth can-i --list -A
  kubectl auth can-i --list --subresource=log
  kubectl auth can-i --list pods
  kubectl auth can-i get pods --no-headers
  kubectl auth can-i get /healthz --subresource=log
  kubectl auth can-i list /healthz
  kubectl auth can-i impersonate users
  kubectl auth can-i get widgets.example.com -q --as ann
  kubectl auth can-i get nodes -A
  kubectl events --types=Bad
  kubectl events --for a/b/c
  kubectl events -A --for pod/nope
  kubectl top node a b
  kubectl top node a -l a=b
  kubectl top pod a -l a=b
  kubectl top nodes
  kubectl wait pod/one --for=jsonpath=
  kubectl wait pod/one --for=jsonpath='{.a}'=
  kubectl wait pod/one --for=jsonpath='{.a}'=b=c
  kubectl wait pod/one --for=jsonpath='{.spec.tolerations[*].key}'=a
  kubectl wait pod/one --for=jsonpath='{.spec}'=a
  kubectl wait pod/one --for=jsonpath='{.status.phase}'='"Pending"' --timeout=-1s
  kubectl wait pod/one --for=jsonpath='{.status.podIP}' --timeout=0
  kubectl wait pod/one --for=condition=PodScheduled=False --timeout=1x
  kubectl wait pod -l a=b --for=delete
  kubectl wait pod/one --for=create --as ann
  kubectl logs a b c
  kubectl logs one one -c one
  kubectl logs one --since=1s --since-time=2026-01-01T00:00:00Z
  kubectl logs one --limit-bytes=-1
  kubectl logs one --since=-1s
  kubectl logs one --pod-running-timeout=0
  kubectl logs svc/kubernetes
  kubectl attach a b c
  kubectl exec -- true
  kubectl exec one --
  kubectl cp a:b c:d
  kubectl cp one: here
  kubectl cp :a here
  kubectl cp a/b/c:d here
  kubectl port-forward one 1:2:3 # differs: stock first checks that the pod runs
  kubectl port-forward svc/kubernetes 443
  kubectl debug one --attach
  kubectl debug one --copy-to=two
  kubectl debug one --copy-to=two -- sh
  kubectl debug one --image=busybox --replace
  kubectl debug one --image=busybox --same-node
  kubectl debug one --image=busybox --set-image=a=b
  kubectl debug one --image=BUSYBOX
  kubectl debug --image=busybox
  kubectl debug one --image=busybox --image-pull-policy=Often
  kubectl debug one --image=busybox --copy-to=two --target=one
  kubectl debug one --copy-to=two --profile=general -c new -- sh
  kubectl debug cm/settings --image=busybox --profile=general
  kubectl kustomize a b
  kubectl set env deploy/web 1A=b
  kubectl set subject cm settings
  kubectl exec one --pod-running-timeout=0 -- true
  kubectl attach one --pod-running-timeout=0
  kubectl port-forward one 80 --pod-running-timeout=0
  kubectl run b --image=nginx --env=1A=b --dry-run=client
