# kubectl describe for every common kind, with healthy and broken objects.
settleSeconds: 0
files:
  all.yaml: |
    apiVersion: v1
    kind: List
    items:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, labels: {app: web, tier: front}, annotations: {note: "one\ntwo"}}
      spec:
        replicas: 5
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web, tier: front}, annotations: {a: b, c: d}}
          spec:
            serviceAccountName: robot
            priorityClassName: high
            nodeSelector: {kubernetes.io/os: linux, kubernetes.io/arch: amd64}
            tolerations: [{key: z, operator: Exists}, {key: a, value: b, effect: NoSchedule}]
            topologySpreadConstraints: [{maxSkew: 2, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: web}}}]
            initContainers: [{name: init, image: busybox, command: [sh, -c, "echo a\necho b\n"]}]
            containers:
            - name: nginx
              image: nginx:1.27
              ports: [{containerPort: 80, name: http}, {containerPort: 443}]
              resources: {requests: {cpu: 100m, memory: 64Mi}, limits: {memory: 128Mi}}
              readinessProbe: {httpGet: {path: /, port: http}, periodSeconds: 60}
              livenessProbe: {tcpSocket: {port: 80}, periodSeconds: 60}
              envFrom: [{configMapRef: {name: settings}, prefix: X_}, {secretRef: {name: login, optional: true}}]
              env:
              - {name: PLAIN, value: "a\nb"}
              - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
              - {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
              - {name: CPU, valueFrom: {resourceFieldRef: {resource: limits.cpu}}}
              - {name: MEMORY, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}}
              - {name: KEY, valueFrom: {configMapKeyRef: {name: settings, key: mode}}}
              - {name: SECRET, valueFrom: {secretKeyRef: {name: login, key: password}}}
              volumeMounts: [{name: scratch, mountPath: /scratch}, {name: config, mountPath: /etc/mode, subPath: mode, readOnly: true}]
            volumes:
            - {name: scratch, emptyDir: {sizeLimit: 1Gi}}
            - {name: config, configMap: {name: settings}}
            - {name: login, secret: {secretName: login}}
            - {name: host, hostPath: {path: /tmp}}
            - {name: facts, downwardAPI: {items: [{path: labels, fieldRef: {fieldPath: metadata.labels}}]}}
    - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80, name: http, targetPort: http}, {port: 443, name: tls}]}}
    - {apiVersion: v1, kind: Service, metadata: {name: lonely}, spec: {clusterIP: None, selector: {app: none}, ports: [{port: 80}]}}
    - {apiVersion: v1, kind: Service, metadata: {name: outside}, spec: {type: ExternalName, externalName: db.example.com}}
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {mode: fast}, binaryData: {raw: AAEC}}
    - {apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: s3cret}}
    - {apiVersion: v1, kind: ServiceAccount, metadata: {name: robot}, imagePullSecrets: [{name: login}], secrets: [{name: login}, {name: gone}]}
    - {apiVersion: v1, kind: Secret, metadata: {name: robot-token, annotations: {kubernetes.io/service-account.name: robot}}, type: kubernetes.io/service-account-token}
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        selector: {matchLabels: {app: db}}
        template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "redis:7", volumeMounts: [{name: data, mountPath: /data}]}]}}
        volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
    - {apiVersion: v1, kind: ReplicationController, metadata: {name: old}, spec: {template: {metadata: {labels: {app: old}}, spec: {containers: [{name: old, image: nginx}]}}}}
    - {apiVersion: v1, kind: Pod, metadata: {name: huge}, spec: {containers: [{name: app, image: nginx, resources: {requests: {cpu: "99"}}}], volumes: [{name: e, ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}}]}}
    - apiVersion: v1
      kind: PersistentVolume
      metadata: {name: local}
      spec: {capacity: {storage: 2Gi}, accessModes: [ReadWriteOnce, ReadOnlyMany], local: {path: /mnt}, storageClassName: manual, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-1, node-2]}]}]}}}
    - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: waiting}, spec: {storageClassName: nope, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
    - apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: db}
      spec:
        podSelector: {matchLabels: {app: db}}
        ingress: [{from: [{podSelector: {matchLabels: {app: web}}, namespaceSelector: {}}, {ipBlock: {cidr: 10.0.0.0/8, except: [10.1.0.0/16]}}], ports: [{port: 6379}, {port: 1, endPort: 9}]}, {}]
        egress: [{ports: [{protocol: UDP}]}]
    - {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny, namespace: shop}, spec: {podSelector: {}}}
    - {apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: nginx}, spec: {controller: k8s.io/ingress-nginx}}
    - {apiVersion: v1, kind: LimitRange, metadata: {name: sizes, namespace: shop}, spec: {limits: [{type: Container, max: {cpu: "1"}, min: {cpu: 10m}}]}}
setup: |
  kubectl create namespace shop
  kubectl create priorityclass high --value=100 --description=Important
  kubectl apply -f all.yaml
  kubectl run typo --image=ngnix:nope
  kubectl run crash --image=busybox -- sh -c 'exit 3'
  kubectl create job once --image=busybox -- true
  kubectl create cronjob tick --image=busybox --schedule='*/2 * * * *' -- date
  kubectl create deployment plain --image=nginx:1.27
  kubectl set image deployment/plain nginx=nginx:1.28
  kubectl autoscale deployment web --min=5 --max=6 --cpu=50%
  kubectl create ingress web --rule='shop.example.com/*=web:80,tls=login' --rule='/api=nope:80' --class=nginx
  kubectl create quota small -n shop --hard=pods=2,cpu=1 --scopes=NotTerminating
  kubectl create pdb web --selector=app=web --min-available=1
  kubectl create role reader --verb=get,list --resource=pods,deployments/scale --resource-name=a
  kubectl create rolebinding reader --role=reader --user=jane --serviceaccount=default:robot
  kubectl taint node node-3 b=c:PreferNoSchedule a:PreferNoSchedule
  kubectl label node node-3 node-role.kubernetes.io/worker=
commands: |
  kubectl describe pods -l app=web
  kubectl describe pod typo
  kubectl describe pod/crash pod/huge
  kubectl describe pod once
  kubectl describe pods -n kube-system
  kubectl describe pod db-0 --show-events=false
  kubectl describe deploy
  kubectl describe rs
  kubectl describe rc
  kubectl describe sts db
  kubectl describe ds -A
  kubectl describe jobs
  kubectl describe cronjob tick
  kubectl describe nodes
  kubectl describe svc
  kubectl describe endpoints 2>&1 | grep -v ^Warning
  kubectl describe endpointslices
  kubectl describe ingress web
  kubectl describe ingressclass
  kubectl describe netpol -A
  kubectl describe cm settings
  kubectl describe cm coredns -n kube-system
  kubectl describe secret login
  kubectl describe secret robot-token | sort
  kubectl describe sa
  kubectl describe pv
  kubectl describe pvc
  kubectl describe sc
  kubectl describe csinode node-1
  kubectl describe ns
  kubectl describe quota,limits -n shop
  kubectl describe hpa
  kubectl describe pdb
  kubectl describe priorityclass
  kubectl describe role,rolebinding reader
  kubectl describe clusterrole admin view cluster-admin system:discovery
  kubectl describe clusterrolebinding cluster-admin
  kubectl describe lease node-1 -n kube-node-lease
  kubectl describe controllerrevisions
  kubectl describe csidriver
  kubectl describe servicecidr
  kubectl describe ipaddress
  kubectl describe pod nope
  kubectl describe pod nope nada
  kubectl describe pods -n shop
  kubectl describe nope
  kubectl describe
  kubectl events
  kubectl events -A --types=Warning
  kubectl events --for pod/typo
  kubectl events --for deploy/plain -o yaml
  kubectl events -n shop --for pod/nope
  kubectl events --for typo
  kubectl top nodes
  kubectl top node node-1 --show-capacity --no-headers
  kubectl top pods -A
  kubectl top pods -A --sort-by=memory --sum
  kubectl top pod -l app=web --containers
  kubectl top pod typo
  kubectl top pod nope
  kubectl top node nope
  kubectl top pods -n shop
  kubectl top pods --sort-by=age
  kubectl wait --for=condition=Ready pod -l app=web
  kubectl wait --for=condition=available deploy/web deploy/plain --timeout=60s
  kubectl wait --for=condition=Ready=false pod/typo -o name
  kubectl wait --for=condition=Ready pod/typo --timeout=1s
  kubectl wait --for=condition=Ready pod/typo pod/crash --timeout=1s
  kubectl wait --for=condition=Ready pod/typo --timeout=0
  kubectl wait --for=jsonpath='{.status.phase}'=Running pod/db-0
  kubectl wait --for=jsonpath='{.status.conditions[?(@.type=="Ready")].status}'=True pod/db-0
  kubectl wait --for=jsonpath='{.status.loadBalancer.ingress}' svc/web
  kubectl wait --for=delete pod/nope
  kubectl wait --for=delete pod/typo --timeout=1s
  kubectl wait --for=create pod/typo
  kubectl wait --for=create pod/nope --timeout=1s
  kubectl wait --for=condition=Ready pod/nope
  kubectl wait --for=condition=Ready pod -l app=nope
  kubectl wait --for=condition=Ready pods
  kubectl wait --for=ready pod/typo
  kubectl wait --for=condition=Ready pod/typo --timeout=5
  kubectl auth can-i create pods
  kubectl auth can-i get pods/a --as jane
  kubectl auth can-i delete pods --as jane
  kubectl auth can-i list nodes --as jane
  kubectl auth can-i get storageclasses
  kubectl auth can-i fly widgets
  kubectl auth can-i '*' '*' -A -q
  kubectl auth can-i get /healthz --as jane
  kubectl auth can-i get deploy/a --subresource=scale --as system:serviceaccount:default:robot
  kubectl auth can-i --list --as jane
  kubectl auth can-i --list
  kubectl auth can-i get
  kubectl auth whoami --as jane --as-group dev
  kubectl auth whoami --as jane -o yaml
  kubectl auth whoami # differs: the administrator has no real certificate here, so its fingerprint is missing
