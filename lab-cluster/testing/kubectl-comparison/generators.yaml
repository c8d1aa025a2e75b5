# The objects that create, run, expose and autoscale build from flags, and the checks of those flags.
settleSeconds: 0
addons: false
files:
  a.txt: "a\n"
  conf/one: "1\n"
  conf/deep/two: "2\n"
  odd.env: "  A=1\r\nLC_ALL\r\nMISSING\n"
  bad.env: "1A=1\n"
  docker.json: '{"auths":{}}'
  only.key: "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n"
  only.crt: "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"
  objects.yaml: |
    apiVersion: v1
    kind: List
    items:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: dns, labels: {team: net}}
      spec:
        replicas: 0
        selector: {matchLabels: {app: dns}}
        template:
          metadata: {labels: {app: dns}}
          spec: {containers: [{name: dns, image: nginx, ports: [{containerPort: 53, protocol: UDP}, {containerPort: 53}, {containerPort: 9153}]}]}
    - apiVersion: apps/v1
      kind: ReplicaSet
      metadata: {name: picky}
      spec:
        replicas: 0
        selector: {matchLabels: {app: a}, matchExpressions: [{key: app, operator: In, values: [a, b]}]}
        template: {metadata: {labels: {app: a}}, spec: {containers: [{name: a, image: nginx}]}}
    - {apiVersion: v1, kind: ReplicationController, metadata: {name: old}, spec: {replicas: 0, template: {metadata: {labels: {app: old}}, spec: {containers: [{name: old, image: nginx, ports: [{containerPort: 69, protocol: UDP}]}]}}}}
    - {apiVersion: v1, kind: Pod, metadata: {name: bare}, spec: {nodeSelector: {disk: none}, containers: [{name: a, image: nginx}]}}
    - {apiVersion: v1, kind: Service, metadata: {name: manual}, spec: {ports: [{port: 80}]}}
    - {apiVersion: batch/v1, kind: CronJob, metadata: {name: tick}, spec: {schedule: '0 0 1 6 *', jobTemplate: {metadata: {labels: {a: b}, annotations: {c: d}}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: busybox}]}}}}}}
setup: |
  kubectl create -f objects.yaml
commands: |
  kubectl create ns a b
  kubectl create ns ''
  kubectl create ns a -n other --dry-run=client -o json
  kubectl create sa a --field-manager=me --dry-run=server --show-managed-fields -o jsonpath='{.metadata.namespace}'
  kubectl create cm a --from-literal=a=1 --field-manager=me --dry-run=server --show-managed-fields -o json | grep manager
  kubectl create cm a --from-literal=a=1 --dry-run=server -o json | grep -c manager
  kubectl create cm a --from-file=conf/one --from-file=conf/ --dry-run=client
  kubectl create cm a --from-file=conf --from-literal=b='<&>' --append-hash --dry-run=client -o json
  kubectl create cm a --from-file=key=conf
  kubectl create cm a --from-file==a.txt
  kubectl create cm a --from-file=key=
  kubectl create cm a --from-file=a=b=c
  kubectl create cm a --from-literal==1
  kubectl create cm a --from-env-file=odd.env --dry-run=client -o jsonpath='{.data.A}|{.data.MISSING}|'
  kubectl create cm a --from-env-file=bad.env
  kubectl create cm a --from-env-file=conf
  kubectl create cm a --from-env-file=odd.env --from-file=a.txt
  kubectl create secret generic a --from-literal='a b=1'
  kubectl create secret generic a --from-literal=a=1 --from-literal=a=2
  kubectl create secret generic a -n nowhere
  kubectl create secret docker-registry a --from-file=docker.json --append-hash --dry-run=client -o yaml
  kubectl create secret docker-registry a --from-file=.dockerconfigjson=docker.json --dry-run=client -o jsonpath='{.data}'
  kubectl create secret docker-registry a --docker-username=u --docker-password='<p>' --docker-server=registry.example.com --dry-run=client -o jsonpath='{.data}'
  kubectl create secret docker-registry a --docker-username=u
  kubectl create secret docker-registry a --docker-password=p
  kubectl create secret docker-registry a --docker-username=u --docker-password=p --docker-server=
  kubectl create secret tls a --cert=only.crt
  kubectl create secret tls a --cert=only.key --key=only.crt
  kubectl create secret tls a --cert=only.crt --key=a.txt
  kubectl create secret tls a --cert=only.crt --key=only.crt
  kubectl create svc externalname a
  kubectl create svc externalname a --external-name=Bad_Name
  kubectl create svc clusterip a --tcp=65535:65535 --clusterip=10.96.0.99 --dry-run=client -o jsonpath='{.spec}'
  kubectl create svc clusterip a --tcp=80:70000
  kubectl create svc clusterip a --tcp=80:Bad_Name
  kubectl create svc nodeport manual --tcp=80
  kubectl create ingress a --default-backend=web:http --dry-run=client -o jsonpath='{.spec}'
  kubectl create ingress a --rule='a.test/=web:80,tls' --rule='b.test/=web:80,tls=one' --rule='b.test/x=web:80,tls=two' --rule='c.test/=web:80,tls=one' --dry-run=client -o jsonpath='{.spec.tls}'
  kubectl create ingress a --rule='/=web:80,tls' --dry-run=client -o jsonpath='{.spec}'
  kubectl create ingress a --rule='/=web:80,tls=cert' --dry-run=client -o jsonpath='{.spec.tls}'
  kubectl create ingress a --default-backend=web
  kubectl create ingress a --default-backend=web:80 --annotation=a
  kubectl create quota a --dry-run=client -o json
  kubectl create quota a --scopes=BestEffort,
  kubectl create quota a --hard=cpu=1=2
  kubectl create pdb a --selector='app=web,tier in (a,b),!old' --max-unavailable=1 --dry-run=client -o jsonpath='{.spec}'
  kubectl create pdb a --min-available=1
  kubectl create pdb a --selector=a=b --min-available=1 --max-unavailable=1
  kubectl create pdb a --selector=a=b --max-unavailable=few
  kubectl create pdb a --selector='a!=b' --min-available=1
  kubectl create pdb a --selector='a in (' --min-available=1
  kubectl create pc a --global-default --preemption-policy=Never --dry-run=client -o json
  kubectl create role a --resource=pods
  kubectl create role a --verb=get,get,'*' --resource=pods,jobs.batch,deployments/scale,pods --resource-name=x --resource-name=x --dry-run=client -o jsonpath='{.rules}'
  kubectl create role a --verb=get --resource=widgets.example.com
  kubectl create role a --verb=get --resource=/log
  kubectl create role a --verb=bind,escalate --resource=roles --dry-run=client -o jsonpath='{.rules}'
  kubectl create role a --verb=impersonate --resource=users,groups --dry-run=client -o jsonpath='{.rules}'
  kubectl create role a --verb=bind --resource='*.apps' --dry-run=client -o jsonpath='{.rules}'
  kubectl create clusterrole a --verb=get
  kubectl create clusterrole a --non-resource-url=/a
  kubectl create clusterrole a --verb=get --non-resource-url='*,/logs/*' --dry-run=client -o jsonpath='{.rules}'
  kubectl create clusterrole a --verb=list --resource=pods --dry-run=client -o jsonpath='{.rules}'
  kubectl create clusterrole a --verb=list --non-resource-url=/a
  kubectl create clusterrole a --verb=get --non-resource-url=a
  kubectl create clusterrole a --verb=get --non-resource-url='/*/a'
  kubectl create clusterrole a --verb=get --aggregation-rule=a=b
  kubectl create rolebinding a --clusterrole=view --dry-run=client -o jsonpath='{.roleRef}'
  kubectl create rolebinding a --clusterrole=view --role=reader
  kubectl create token default --duration=-1s
  kubectl create token default --duration=1500ms
  kubectl create token default --audience=
  kubectl create token default --bound-object-name=bare
  kubectl create token default --bound-object-uid=1
  kubectl create token default --bound-object-kind=Job --bound-object-name=a
  kubectl create token default --bound-object-kind=Pod
  kubectl create token default --bound-object-kind=Pod --bound-object-name=bare --audience=vault --duration=20m -o jsonpath='{.spec.audiences} {.spec.expirationSeconds} {.spec.boundObjectRef.kind}/{.spec.boundObjectRef.name}'
  kubectl create token default -o jsonpath='{.spec.expirationSeconds}'
  kubectl create deploy a --image=nginx --image=redis -- sh
  kubectl create deploy a --image=team/nginx@sha256:abc --image=redis:7 --port=80 -r 0 --dry-run=client -o jsonpath='{.spec.replicas} {..containers}'
  kubectl create deploy a --image=my_app.v2 --dry-run=client -o jsonpath='{..containers[0].name}' | cut -c1-10
  kubectl create job a --from=cronjob/tick -- date
  kubectl create job a --from=cronjob/tick --image=busybox
  kubectl create job a --from=cronjob/tick --dry-run=client -o jsonpath='{.metadata.labels} {.metadata.annotations}'
  kubectl create cj a --image=busybox --schedule=@daily --restart=Never --dry-run=client -o jsonpath='{..restartPolicy}'
  kubectl run a --image=busybox -it --attach=false --dry-run=client -o jsonpath='{.spec.containers}'
  kubectl run a --image=busybox -i --leave-stdin-open --attach=false --env=A=b=c --dry-run=client -o jsonpath='{.spec.containers}'
  kubectl run a --image=nginx --port=80 --expose -l a=b --dry-run=client -o jsonpath='{.kind} {.metadata.labels} {.spec.selector}{"\n"}'
  kubectl run a --image=nginx --override-type=strategic --overrides='{"spec":{"containers":[{"name":"a","workingDir":"/tmp"}]}}' --dry-run=client -o jsonpath='{.spec.containers}'
  kubectl run a --image=nginx --override-type=json --overrides='[{"op":"add","path":"/spec/hostname","value":"h"}]' --dry-run=client -o json
  kubectl expose deploy dns --dry-run=client -o yaml
  kubectl expose deploy dns --port=53 --protocol=UDP --selector=a=b --dry-run=client -o jsonpath='{.spec}'
  kubectl expose deploy dns --port=1,2 --target-port=dns --type=LoadBalancer --load-balancer-ip=192.0.2.1 --external-ip=192.0.2.2 --session-affinity=ClientIP --dry-run=client -o jsonpath='{.spec}'
  kubectl expose deploy dns --port=1 --load-balancer-ip=192.0.2.1 --overrides='{"spec":{"publishNotReadyAddresses":true}}' --dry-run=client -o jsonpath='{.spec}'
  kubectl expose rc old --dry-run=client -o jsonpath='{.spec}'
  kubectl expose rs picky --port=80
  kubectl expose pod bare --port=80
  kubectl expose pod bare --selector=a=b --cluster-ip=None --dry-run=client -o jsonpath='{.spec}'
  kubectl expose svc manual --name=copy
  kubectl autoscale deploy dns --min=1 --max=1 --cpu=500 --memory=256 --dry-run=client -o jsonpath='{.spec}'
  kubectl autoscale rc old --max=2 --cpu=1500m --memory=60% --dry-run=client -o jsonpath='{.spec}'
  kubectl autoscale rs picky --max=2 --dry-run=client -o jsonpath='{.spec}'
