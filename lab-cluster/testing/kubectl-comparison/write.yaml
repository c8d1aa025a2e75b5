# The commands that create, change and delete objects. Each command finds the objects of those before it.
settleSeconds: 30
commands: |
  kubectl create namespace shop
  kubectl create ns shop
  kubectl create ns Bad_Name
  kubectl create ns
  kubectl create ns a --dry-run=client -o yaml
  kubectl create ns a --dry-run
  kubectl create ns a --dry-run=server
  kubectl create ns a --dry-run=maybe
  kubectl create
  kubectl create pod web
  kubectl create deployment web --image=nginx:1.27 --replicas=2 --port=80 --dry-run=client -o yaml
  kubectl create deploy web --image=nginx:1.27 --replicas=2 --port=80
  kubectl create deploy web --image=nginx:1.27
  kubectl create deploy web
  kubectl create deploy two --image=example.com/team/my_app.v2:1 --image=redis -n shop --dry-run=client -o json | grep -v my
  kubectl create deploy loop --image=busybox --save-config --dry-run=client -o yaml -- sh -c 'sleep 1 && echo "a: b"'
  kubectl create job once --image=busybox --dry-run=client -o yaml -- echo hi
  kubectl create job once
  kubectl create cronjob tick --image=busybox --schedule='0 0 1 1 *' --dry-run=client -o yaml -- date
  kubectl create cj tick --image=busybox --schedule='0 0 1 1 *' -- date
  kubectl create cj bad --image=busybox --schedule=often
  kubectl create cj bad
  kubectl create job now --from=cronjob/tick --dry-run=client -o yaml | grep -v uid
  kubectl create job now --from=cronjob/missing
  kubectl create job now --from=deploy/web
  kubectl create configmap settings --from-literal=color=blue --from-literal=size=10 --from-literal=db.url=a=b
  kubectl create cm c --from-literal=a=1 --from-literal=on=true --append-hash --dry-run=client -o yaml
  kubectl create cm c --from-literal=a
  kubectl create cm c --from-literal=a=1 --from-literal=a=2
  kubectl create cm c --from-literal='a b=1'
  printf '# note\nA=1\n\nB="two words"\n' > app.env; kubectl create cm c --from-env-file=app.env --dry-run=client -o yaml
  kubectl create cm c --from-file=app.env --from-file=other=app.env --dry-run=client -o yaml
  mkdir -p conf; echo é > conf/a; printf '\377\001' > conf/b; kubectl create cm c --from-file=conf --dry-run=client -o yaml
  kubectl create cm c --from-file=missing.txt
  kubectl create cm c --from-env-file=app.env --from-literal=a=1
  kubectl create secret generic login --from-literal=user=admin --from-literal=password='S3cr3t!'
  kubectl create secret generic s --from-file=app.env --type=my/type --append-hash --dry-run=client -o yaml
  kubectl create secret generic s --from-literal=a=é -n shop --dry-run=client -o yaml
  kubectl create secret docker-registry r --docker-username=u --docker-password=p --docker-email=u@example.com --dry-run=client -o yaml
  kubectl create secret docker-registry r
  kubectl create secret tls t --cert=missing.crt --key=missing.key
  kubectl create secret tls t --cert=app.env --key=app.env
  kubectl create secret tls t
  kubectl create service clusterip s --tcp=80:8080 --tcp=443 --dry-run=client -o yaml
  kubectl create svc clusterip s --clusterip=None --dry-run=client -o yaml
  kubectl create svc nodeport s --tcp=80:http --node-port=30080 --dry-run=client -o yaml
  kubectl create svc loadbalancer s --tcp=80 --dry-run=client -o yaml
  kubectl create svc externalname s --external-name=db.example.com --dry-run=client -o yaml
  kubectl create svc clusterip s
  kubectl create svc clusterip s --tcp=99999
  kubectl create svc clusterip s --tcp=http
  kubectl create sa robot
  kubectl create sa robot -n shop --dry-run=client -o yaml
  kubectl create sa robot -n nowhere
  kubectl create token robot --duration=1h | cut -d. -f3- | wc -l
  kubectl create token nobody
  kubectl create token robot --duration=1m
  kubectl create role reader --verb=get,list --resource=pods,deploy,pods/log --resource-name=web --dry-run=client -o yaml
  kubectl create role reader --verb=get --resource=pods
  kubectl create role r --verb=read --resource=pods -n shop --dry-run=client -o yaml
  kubectl create role r --verb=get --resource=widgets
  kubectl create role r --verb=bind --resource=pods
  kubectl create role r --verb='*' --resource='*' --dry-run=client -o yaml
  kubectl create role r --verb=get
  kubectl create clusterrole r --verb=get --resource=nodes --non-resource-url=/healthz --dry-run=client -o yaml
  kubectl create clusterrole r --aggregation-rule=a=b --dry-run=client -o yaml
  kubectl create rolebinding reader --role=reader --serviceaccount=default:robot --user=ann --group=devs --dry-run=client -o yaml
  kubectl create rolebinding reader --role=reader --user=ann
  kubectl create rolebinding b --user=ann
  kubectl create rolebinding b --role=reader --serviceaccount=robot
  kubectl create clusterrolebinding b --clusterrole=view --serviceaccount=shop:default --dry-run=client -o yaml
  kubectl create clusterrolebinding b
  kubectl create quota q --hard=cpu=1,memory=1024Mi,pods=2 --scopes=BestEffort --dry-run=client -o yaml
  kubectl create quota q --hard=cpu=lots
  kubectl create ingress i --class=nginx --rule='a.example.com/=web:80,tls=cert' --rule='a.example.com/api*=api:http' --rule='/x=web:80' --annotation=a=b --default-backend=web:80 --dry-run=client -o yaml
  kubectl create ingress i --rule=nonsense
  kubectl create ingress i
  kubectl create pdb p --selector=app=web --min-available=50% --dry-run=client -o yaml
  kubectl create pdb p --selector=app=web
  kubectl create priorityclass high --value=1000 --description='Goes first' --dry-run=client -o yaml
  kubectl run one --image=nginx:1.27 --port=80 --env=A=1 --env=B=2 -l app=one,tier=web --dry-run=client -o yaml
  kubectl run one --image=nginx:1.27 --port=80
  kubectl run one --image=nginx:1.27
  kubectl run b --image=busybox --restart=Never -n shop --dry-run=client -o yaml --command -- sh -c 'sleep 3600'
  kubectl run b --image=busybox --privileged --annotations=a=b --image-pull-policy=Always --dry-run=client -o yaml -- sleep 1
  kubectl run b --image=nginx --port=80 --expose --dry-run=client -o yaml
  kubectl run b --image=nginx --port=80 --expose --dry-run=client
  kubectl run b --image=nginx --overrides='{"spec":{"nodeName":"node-1"}}' --dry-run=client -o yaml
  kubectl run b
  kubectl run --image=nginx
  kubectl run b --image=NGINX
  kubectl run b --image=nginx --rm
  kubectl run b --image=nginx --restart=never
  kubectl run b --image=nginx --env=A
  kubectl run B_ --image=nginx
  kubectl run b --image=busybox --restart=Never --rm -i --quiet -- sh -c 'sleep 3; echo hi; exit 3' </dev/null
  kubectl expose deploy web --dry-run=client -o yaml
  kubectl expose deploy web --port=8080 --target-port=80 --type=NodePort --name=front -n default --dry-run=client -o yaml
  kubectl expose deploy web
  kubectl expose deploy web
  kubectl expose pod one --name=one-udp --protocol=UDP --cluster-ip=None -l a=b --dry-run=client -o yaml
  kubectl expose svc web --name=copy --port=443 --dry-run=client -o yaml
  kubectl expose cm settings --port=80
  kubectl expose deploy missing --port=80
  kubectl expose deploy web --name=w --type=nodeport
  kubectl expose
  kubectl create deploy plain --image=nginx:1.27 --replicas=0; kubectl expose deploy plain
  kubectl label pod one tier=web
  kubectl label pod one tier=web
  kubectl label pod one tier=db
  kubectl label pod one tier=db --overwrite
  kubectl label pod one --list | sort
  kubectl label pod one tier-
  kubectl label pod one tier-
  kubectl label pod one 'a=b c'
  kubectl label pod one 'a b=c'
  kubectl label pod one
  kubectl label pod missing a=b
  kubectl label pod one a=b two
  kubectl label nodes --all disk=ssd --dry-run=client
  kubectl label pods -l app=none a=b
  kubectl annotate pod one note='a b'
  kubectl annotate pod one note=c
  kubectl annotate pod/one note-
  kubectl scale deploy web --replicas=3
  kubectl scale deploy/web --current-replicas=1 --replicas=2
  kubectl scale deploy web
  kubectl scale deploy web --replicas=-1
  kubectl scale deploy missing --replicas=1
  kubectl scale pod one --replicas=2
  kubectl scale deploy web --replicas=5 --dry-run=client
  kubectl patch deploy web -p '{"spec":{"minReadySeconds":1}}'
  kubectl patch cm settings --type=merge -p '{"data":{"color":"blue"}}'
  kubectl patch cm settings --type=json -p '[{"op":"replace","path":"/data/color","value":"red"}]' -o jsonpath='{.data}'
  kubectl patch cm settings --type=json -p '[{"op":"remove","path":"/data/none"}]'
  kubectl patch cm settings -p 'data: {size: "11"}' --dry-run=client -o jsonpath='{.data}'
  kubectl patch cm settings -p '{"data":'
  kubectl patch cm settings -p '{"dat":{}}'
  kubectl patch cm settings --type=other -p '{}'
  kubectl patch cm settings
  kubectl patch deploy web --subresource=scale --type=merge -p '{"spec":{"replicas":2}}'
  kubectl patch deploy web -p '{"spec":{"replicas":-1}}'
  kubectl rollout status deploy/web | tail -1
  kubectl set image deploy/web nginx=nginx:1.28
  kubectl set image deploy/web nginx=nginx:1.28
  kubectl set image deploy/web other=nginx
  kubectl set image deploy/web
  kubectl set image deploy web '*=nginx:1.29' --dry-run=client
  kubectl set image svc/web a=b
  kubectl annotate deploy web kubernetes.io/change-cause='new image'; kubectl rollout status deploy/web | tail -1
  kubectl rollout history deploy/web
  kubectl rollout history deploy/web --revision=2 | grep -v hash
  kubectl rollout history deploy/web --revision=9
  kubectl rollout undo deploy/web --dry-run=client | grep -v hash
  kubectl rollout undo deploy/web
  kubectl rollout undo deploy/web --to-revision=9
  kubectl rollout undo deploy/plain
  kubectl rollout undo deploy/plain --to-revision=1
  kubectl rollout pause deploy/plain
  kubectl rollout pause deploy/plain
  kubectl rollout restart deploy/plain
  kubectl rollout undo deploy/plain --to-revision=1
  kubectl rollout resume deploy/plain
  kubectl rollout resume deploy/plain
  kubectl rollout restart deploy plain
  kubectl rollout restart pod one
  kubectl rollout restart deploy -n shop
  kubectl rollout status pod/one
  kubectl rollout history pod/one
  kubectl rollout status deploy/missing
  kubectl rollout status
  kubectl set env deploy/plain A=1 B=2
  kubectl set env deploy/plain A=3 --overwrite=false
  kubectl set env deploy/plain --from=configmap/settings --prefix=APP_ 2>&1 | sort
  kubectl set env deploy/plain --from=secret/login --keys=password B-
  kubectl set env deploy/plain --list | sort
  kubectl set env deploy/plain --list --resolve | sort
  kubectl set env deploy/plain
  kubectl set env deploy/plain -c other A=5
  kubectl set env pod/one A=1 2>&1 | head -1
  kubectl set resources deploy plain --limits=cpu=0.5,memory=128Mi --requests=cpu=100m -o jsonpath='{..resources}'
  kubectl set resources deploy plain --requests=cpu=2
  kubectl set resources deploy plain
  kubectl set sa deploy plain robot
  kubectl set selector svc web app=other
  kubectl set selector deploy web app=other
  kubectl set subject rolebinding reader --user=bob --serviceaccount=shop:default -o jsonpath='{.subjects}'
  kubectl create deploy l --image=nginx --dry-run=client -o yaml | kubectl set env -f - --local A=1 -o yaml
  kubectl autoscale deploy plain --min=2 --max=5 --cpu=50% --dry-run=client -o yaml
  kubectl autoscale deploy plain --max=5 --cpu-percent=80 --name=old --dry-run=client -o yaml
  kubectl autoscale deploy plain --max=5 --memory=200Mi
  kubectl autoscale deploy plain
  kubectl autoscale pod one --max=2
  kubectl set image deploy/plain nginx=nginx:1.28 --record; kubectl get deploy plain -o jsonpath='{.metadata.annotations.kubernetes\.io/change-cause}'
  kubectl set sa deploy plain robot
  kubectl set resources deploy plain --requests=cpu=100m
  kubectl create deploy app --image=nginx:1.27 --dry-run=client -o yaml > app.yaml; kubectl apply -f app.yaml --dry-run=client
  kubectl apply -f app.yaml --dry-run=client -o yaml
  kubectl diff -f app.yaml | grep -c '^+'
  kubectl apply -f app.yaml
  kubectl apply -f app.yaml
  kubectl apply -f app.yaml --dry-run=client
  kubectl apply -f app.yaml --dry-run=server
  kubectl apply view-last-applied deploy/app
  kubectl apply view-last-applied deploy/app -o json
  kubectl apply view-last-applied deploy/plain
  kubectl diff -f app.yaml
  sed 's/replicas: 1/replicas: 2/' app.yaml | kubectl diff -f - | grep '^[-+] '
  sed 's/replicas: 1/replicas: 2/' app.yaml | kubectl apply -f -
  sed 's/replicas: 1/replica: 2/' app.yaml | kubectl apply -f - 2>&1 | tail -1
  sed 's/replicas: 1/replicas: two/' app.yaml | kubectl apply -f -
  sed 's/app: app/app: other/' app.yaml | kubectl apply -f -
  sed 's/name: app/name: new/; s/replicas/replica/' app.yaml | kubectl apply -f -
  sed 's/name: app/name: new/; s/replicas/replica/' app.yaml | kubectl create -f - --validate=warn --dry-run=server
  sed 's/kind: Deployment/kind: Deploy/' app.yaml | kubectl apply -f -
  grep -v apiVersion app.yaml | kubectl apply -f -
  grep -v 'name: app' app.yaml | kubectl apply -f -
  kubectl apply -f app.yaml -n nowhere
  kubectl apply -f app.yaml --as=ann
  kubectl apply -f app.yaml -l app=other
  kubectl apply -f missing.yaml
  kubectl apply
  kubectl apply app.yaml
  kubectl apply -f app.yaml --force-conflicts
  kubectl scale deploy app --replicas=0; kubectl apply -f app.yaml --server-side
  kubectl apply -f app.yaml --server-side --force-conflicts
  kubectl create cm settings --from-literal=a='x && y' --dry-run=client -o yaml | kubectl apply -f -
  kubectl create -f app.yaml
  kubectl create -f app.yaml -n shop
  kubectl replace -f app.yaml
  kubectl replace -f app.yaml --force
  sed 's/name: app/name: none/' app.yaml | kubectl replace -f -
  mkdir -p set; for n in a b; do kubectl create cm $n --dry-run=client -o yaml | kubectl label -f - --local set=1 -o yaml > set/$n.yaml; done; kubectl apply -f set
  kubectl apply -f set -o name
  kubectl create -f set
  kubectl apply -f set/a.yaml --prune -l set=1 # differs: stock also logs that a later release will prune fewer kinds
  kubectl apply -f set --prune
  kubectl delete -f set
  kubectl delete -f set --ignore-not-found
  KUBE_EDITOR='sed -i s/x.&&.y/z/' kubectl edit cm settings
  KUBE_EDITOR=true kubectl edit cm settings
  KUBE_EDITOR='sed -i s/Always/Never/' kubectl edit pod one 2>&1 | sed 's/edit-[0-9]*/edit/'
  kubectl edit cm missing
  kubectl taint node node-1 gpu=yes:NoSchedule
  kubectl taint node node-1 gpu=no:NoSchedule
  kubectl taint node node-1 gpu=no:NoSchedule --overwrite
  kubectl taint node node-1 gpu=yes:Never
  kubectl taint node node-1 gpu=yes
  kubectl taint nodes node-1 gpu:NoSchedule-
  kubectl taint nodes node-1 gpu-
  kubectl taint pod one a=b:NoSchedule
  kubectl cordon node-1
  kubectl cordon node-1
  kubectl uncordon node-1 --dry-run=client
  kubectl uncordon node/node-1
  kubectl cordon missing
  kubectl cordon
  kubectl certificate approve missing
  KUBE_EDITOR='sed -i /^..name:/s/settings/other/' kubectl edit cm settings 2>&1 | sed 's/edit-[0-9]*/edit/'
  KUBE_EDITOR='sed -i s/^data:$/data:[/' kubectl edit cm settings 2>&1 | sed 's/edit-[0-9]*/edit/'
  KUBE_EDITOR='sed -i d' kubectl edit cm settings # differs: stock reports an emptied file as invalid, and ours cancels the edit
  KUBE_EDITOR='head -5' kubectl edit cm settings
  KUBE_EDITOR='sed -i s/nginx:1.27/nginx:1.28/' kubectl edit deploy app --output-patch
  kubectl create secret generic login --from-literal=user=ann --dry-run=client -o yaml | kubectl diff -f - | grep -v /tmp/
  kubectl diff -f app.yaml | sed 's/-[0-9]*\//\//g; s/\t.*//'
  kubectl diff -f missing.yaml
  kubectl diff -f app.yaml --server-side --force-conflicts >/dev/null
  kubectl apply set-last-applied -f app.yaml
  kubectl apply set-last-applied -f app.yaml --create-annotation
  echo '{"kind":"ConfigMap","apiVersion":"v1","metadata":{"name":"raw"}}' | kubectl create --raw /api/v1/namespaces/default/configmaps -f - | grep -c raw
  echo n | kubectl delete cm raw -i
  kubectl delete --raw /api/v1/namespaces/default/configmaps/raw
  kubectl delete deploy web app plain
  kubectl delete deploy web
  kubectl delete pod one --dry-run=client
  kubectl delete pod one --force --grace-period=0
  kubectl delete cm/settings secret/login sa/none -o name
  kubectl delete pods -l app=none
  kubectl delete pods
  kubectl delete
  kubectl delete role,rolebinding --all
  kubectl delete svc web --cascade=sometimes
  kubectl delete ns shop -n default
