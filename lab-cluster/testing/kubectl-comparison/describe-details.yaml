# kubectl describe for the rarer fields of each kind. Nothing here runs, so a status that the setup writes stays.
settleSeconds: 0
addons: false
files:
  all.yaml: |
    apiVersion: v1
    kind: List
    items:
    - {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: sandbox}, handler: sandbox, overhead: {podFixed: {cpu: 10m, memory: 1Mi}}}
    - apiVersion: v1
      kind: Node
      metadata: {name: paper, labels: {kubernetes.io/role: spare, node-role.kubernetes.io/edge: ''}}
      spec: {unschedulable: true, providerID: 'paper://1'}
      status: {capacity: {cpu: "2", memory: 1Gi, pods: "10", hugepages-2Mi: 8Mi, example.com/gpu: "2"}}
    - apiVersion: v1
      kind: Pod
      metadata:
        name: rich
        labels: {app: rich}
        annotations:
          fits: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
          long: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
          over: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
          red: "\e[31m\n"
      spec:
        nodeName: paper
        runtimeClassName: sandbox
        automountServiceAccountToken: false
        tolerations: [{operator: Exists}]
        readinessGates: [{conditionType: example.com/warm}, {conditionType: example.com/cold}]
        securityContext: {seccompProfile: {type: Localhost, localhostProfile: pod.json}}
        topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule}, {maxSkew: 3, topologyKey: rack, whenUnsatisfiable: ScheduleAnyway}]
        initContainers:
        - {name: side, image: busybox, restartPolicy: Always, resources: {requests: {cpu: 100m, memory: 10Mi}}}
        - {name: init, image: busybox, resources: {requests: {cpu: 900m, memory: 10Mi}}}
        containers:
        - name: app
          image: nginx
          args: [--fast, "a\nb"]
          ports: [{containerPort: 53, hostPort: 5353, protocol: UDP}]
          securityContext: {seccompProfile: {type: Localhost, localhostProfile: app.json}}
          resources: {requests: {cpu: 250m, memory: 100Mi}, limits: {memory: 200Mi, example.com/gpu: "1", hugepages-2Mi: 2Mi, ephemeral-storage: 1Gi}}
          livenessProbe: {exec: {command: [cat, /tmp/ok]}, initialDelaySeconds: 4}
          readinessProbe: {grpc: {port: 9000, service: health}}
          startupProbe: {httpGet: {host: front, path: "up now?x", port: 443, scheme: HTTPS}}
          envFrom: [{secretRef: {name: login}, prefix: S_}]
          env:
          - {name: APP, valueFrom: {fieldRef: {fieldPath: "metadata.labels['app']"}}}
          - {name: CPU, valueFrom: {resourceFieldRef: {resource: requests.cpu}}}
          - {name: MILLIS, valueFrom: {resourceFieldRef: {resource: requests.cpu, divisor: 1m}}}
          - {name: DISK, valueFrom: {resourceFieldRef: {resource: requests.ephemeral-storage, divisor: 1Mi}}}
          - {name: KEY, valueFrom: {configMapKeyRef: {name: settings, key: mode, optional: true}}}
          volumeMounts: [{name: memory, mountPath: /memory}]
          volumeDevices: [{name: claim, devicePath: /dev/data}]
        volumes:
        - {name: claim, persistentVolumeClaim: {claimName: copy, readOnly: true}}
        - {name: share, nfs: {server: files, path: /export}}
        - {name: memory, emptyDir: {medium: Memory}}
        - {name: host, hostPath: {path: /var, type: Directory}}
        - {name: driver, csi: {driver: example.com, fsType: ext4, volumeAttributes: {a: b, c: d}}}
        - {name: sizes, downwardAPI: {items: [{path: cpu, resourceFieldRef: {containerName: app, resource: limits.cpu}}]}}
        - {name: mixed, projected: {sources: [{secret: {name: login, optional: true}}, {configMap: {name: settings}}, {downwardAPI: {}}]}}
    - {apiVersion: v1, kind: Pod, metadata: {name: whole}, spec: {nodeName: paper, automountServiceAccountToken: false, tolerations: [{operator: Exists}], resources: {requests: {cpu: 500m}, limits: {cpu: "1"}}, containers: [{name: a, image: nginx}]}}
    - {apiVersion: v1, kind: Pod, metadata: {name: failed, finalizers: [example.com/keep]}, spec: {schedulerName: none, automountServiceAccountToken: false, containers: [{name: a, image: nginx}]}}
    - {apiVersion: v1, kind: Pod, metadata: {name: leaving}, spec: {nodeName: paper, automountServiceAccountToken: false, tolerations: [{operator: Exists}], containers: [{name: a, image: nginx}]}}
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: paused}
      spec: {paused: true, minReadySeconds: 5, strategy: {type: Recreate}, selector: {matchExpressions: [{key: app, operator: In, values: [a, b]}]}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: a, image: nginx}]}}}
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: plain}
      spec: {replicas: 0, updateStrategy: {type: OnDelete}, selector: {matchLabels: {app: b}}, template: {metadata: {labels: {app: b}}, spec: {containers: [{name: a, image: nginx}]}}}
    - apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: nowhere}
      spec: {selector: {matchLabels: {app: c}}, template: {metadata: {labels: {app: c}}, spec: {nodeSelector: {disk: none}, containers: [{name: a, image: nginx}]}}}
    - apiVersion: batch/v1
      kind: Job
      metadata: {name: indexed}
      spec: {suspend: true, completionMode: Indexed, completions: 3, parallelism: 2, activeDeadlineSeconds: 60, ttlSecondsAfterFinished: 0, template: {spec: {restartPolicy: Never, containers: [{name: a, image: busybox}]}}}
    - apiVersion: batch/v1
      kind: CronJob
      metadata: {name: resting}
      spec: {schedule: '@daily', suspend: true, startingDeadlineSeconds: 30, jobTemplate: {spec: {parallelism: 2, completions: 4, activeDeadlineSeconds: 9, template: {spec: {restartPolicy: Never, containers: [{name: a, image: busybox}]}}}}}
    - apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: many}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: plain}
        maxReplicas: 9
        behavior: {scaleDown: {stabilizationWindowSeconds: 60, selectPolicy: Min, policies: [{type: Pods, value: 1, periodSeconds: 30}]}}
        metrics:
        - {type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 100Mi}}}
        - {type: ContainerResource, containerResource: {name: cpu, container: a, target: {type: Utilization, averageUtilization: 60}}}
        - {type: Pods, pods: {metric: {name: packets}, target: {type: AverageValue, averageValue: 1k}}}
        - {type: Object, object: {metric: {name: hits}, describedObject: {kind: Service, name: wide}, target: {type: Value, value: "5"}}}
        - {type: External, external: {metric: {name: queue}, target: {type: AverageValue, averageValue: "30"}}}
        - {type: External, external: {metric: {name: lag}, target: {type: Value, value: "2"}}}
    - apiVersion: v1
      kind: Service
      metadata: {name: wide}
      spec: {type: LoadBalancer, loadBalancerClass: example.com/none, loadBalancerIP: 192.0.2.1, externalIPs: [192.0.2.2], externalTrafficPolicy: Local, loadBalancerSourceRanges: [192.0.2.0/24], trafficDistribution: PreferClose, sessionAffinity: ClientIP, ports: [{name: web, port: 80}]}
    - {apiVersion: v1, kind: Service, metadata: {name: portless}, spec: {clusterIP: None}}
    - apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
      metadata: {name: wide, labels: {kubernetes.io/service-name: wide}}
      addressType: IPv4
      ports: [{name: web, port: 8080}, {name: any}]
      endpoints: [{addresses: [192.0.2.11], hostname: a, zone: east}, {addresses: [192.0.2.12]}, {addresses: [192.0.2.13], conditions: {ready: true}}]
    - {apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: empty}, addressType: IPv4}
    - {apiVersion: v1, kind: Endpoints, metadata: {name: manual}, subsets: [{notReadyAddresses: [{ip: 192.0.2.20}]}, {addresses: [{ip: 192.0.2.21}], ports: [{port: 1}]}]}
    - {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: fallback}, spec: {defaultBackend: {service: {name: wide, port: {name: web}}}, tls: [{hosts: [a.test, b.test]}], rules: [{host: bare.test}]}}
    - {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: bucket}, spec: {rules: [{http: {paths: [{path: /, pathType: Prefix, backend: {resource: {apiGroup: example.com, kind: Bucket, name: files}}}]}}]}}
    - {apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: tuned}, spec: {controller: example.com/proxy, parameters: {apiGroup: example.com, kind: Tuning, name: fast}}}
    - {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: out}, spec: {podSelector: {}, policyTypes: [Egress], egress: [{to: [{namespaceSelector: {matchLabels: {a: b}}}, {podSelector: {}}, {ipBlock: {cidr: 192.0.2.0/24}}], ports: [{port: dns, protocol: UDP}]}]}}
    - apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: zoned}
      provisioner: example.com/disk
      parameters: {a: b, c: d}
      allowVolumeExpansion: false
      mountOptions: [noatime, ro]
      allowedTopologies: [{matchLabelExpressions: [{key: zone, values: [a, b]}, {key: rack, values: [c]}]}]
    - {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: bare}, provisioner: example.com/disk}
    - {apiVersion: v1, kind: PersistentVolume, metadata: {name: share}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteMany], nfs: {server: files, path: /, readOnly: true}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Exists}]}, {matchExpressions: [{key: b, operator: NotIn, values: [c]}]}]}}}}
    - {apiVersion: v1, kind: PersistentVolume, metadata: {name: host}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOncePod], volumeMode: Block, hostPath: {path: /mnt}}}
    - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: copy}, spec: {storageClassName: '', volumeName: gone, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: night}}}
    - {apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: paper}, spec: {drivers: [{name: example.com, nodeID: p1, topologyKeys: [zone], allocatable: {count: 8}}]}}
    - {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: loose}, spec: {maxUnavailable: 10%}}
    - {apiVersion: v1, kind: ResourceQuota, metadata: {name: idle, namespace: kube-public}, spec: {hard: {pods: "1"}, scopes: [Terminating, BestEffort]}}
    - {apiVersion: v1, kind: ResourceQuota, metadata: {name: busy, namespace: kube-public}, spec: {hard: {pods: "1"}, scopes: [NotBestEffort]}}
    - {apiVersion: v1, kind: LimitRange, metadata: {name: sizes, namespace: kube-public}, spec: {limits: [{type: Pod, maxLimitRequestRatio: {cpu: "2"}}, {type: PersistentVolumeClaim, max: {storage: 1Gi}}]}}
    - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: mixed}, rules: [{apiGroups: ['', apps], resources: [pods/log], verbs: [get]}, {apiGroups: [''], resources: [pods/log], verbs: [list, get]}, {nonResourceURLs: [/a, /b], verbs: [get, post]}]}
    - {apiVersion: v1, kind: Event, metadata: {name: series}, involvedObject: {apiVersion: v1, kind: ConfigMap, name: noted, namespace: default}, type: Warning, reason: Again, action: Try, message: " padded \n", reportingComponent: me, reportingInstance: me-1, eventTime: '2025-01-01T00:00:00.000002Z', series: {count: 4, lastObservedTime: '2025-06-01T00:00:00.000002Z'}}
    - {apiVersion: v1, kind: Event, metadata: {name: single}, involvedObject: {apiVersion: v1, kind: ConfigMap, name: noted, namespace: default}, type: Normal, reason: Once, action: Try, reportingComponent: me, reportingInstance: me-1, eventTime: '2025-06-01T00:00:00.000001Z'}
    - {apiVersion: v1, kind: Event, metadata: {name: counted}, involvedObject: {apiVersion: v1, kind: ConfigMap, name: noted, namespace: default}, type: Normal, reason: Twice, count: 2, firstTimestamp: '2020-01-01T00:00:00Z', lastTimestamp: '2024-01-01T00:00:00Z'}
    - {apiVersion: v1, kind: Event, metadata: {name: timeless}, involvedObject: {apiVersion: v1, kind: ConfigMap, name: noted, namespace: default}, type: Normal, reason: Never}
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: noted}}
  request.yaml: |
    apiVersion: certificates.k8s.io/v1
    kind: CertificateSigningRequest
    metadata: {name: NAME, labels: {a: b}}
    spec:
      signerName: kubernetes.io/kube-apiserver-client
      expirationSeconds: 86400
      usages: [client auth]
      request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIbU1JR01BZ0VBTUNveEREQUtCZ05WQkFNTUEyRnViakVNTUFvR0ExVUVDZ3dEWkdWMk1Rd3dDZ1lEVlFRSwpEQU52Y0hNd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFUN0VpY1ZQWlVXMzVoT2NOVThxRzlwCjlLNFh5Y2tPdHBXQVdHWlhXNXV2SnJoOTJVQkk0VXJ5eFBCY205TGRFUTZZclBuWTYwWG5NVEtGbm5RaVVoQ24Kb0FBd0NnWUlLb1pJemowRUF3SURTUUF3UmdJaEFMWjNud1NROTFXbnFsVUJGa29rWmIrNzdiSksrUGFvU1BXdAp5MkVQU0VaL0FpRUEzc1Y0eXZKejNjcGdEYUorV1d2d01ZNzkzajVjaU5heFpZL1c5TXJLYm9zPQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K
setup: |
  kubectl create -f all.yaml
  status() { kubectl patch "$1" --subresource=status --type=merge -p "status: $2"; }
  status pod/rich '{conditions: [{type: example.com/warm, status: "True"}], containerStatuses: [{name: app, image: nginx, imageID: x, ready: false, restartCount: 2, state: {waiting: {}}, lastState: {terminated: {exitCode: 137, signal: 9, reason: OOMKilled, message: no memory}}}]}'
  status pod/failed '{phase: Failed, reason: Evicted, message: no room, nominatedNodeName: node-1}'
  status svc/wide '{loadBalancer: {ingress: [{hostname: lb.example.com}, {ip: 192.0.2.3}]}}'
  status ingress/fallback '{loadBalancer: {ingress: [{hostname: lb.example.com}, {ip: 192.0.2.3}]}}'
  status pvc/copy '{conditions: [{type: Resizing, status: "True", reason: Asked, message: grows}]}'
  kubectl delete pod failed leaving --wait=false
  for name in ann bob; do sed "s/NAME/$name/" request.yaml | kubectl create -f -; done
commands: |
  kubectl describe pod rich
  kubectl describe pod whole failed leaving
  kubectl describe node paper
  kubectl describe deploy,sts,ds,job,cj
  kubectl describe hpa
  kubectl describe svc wide portless
  kubectl describe endpointslice wide empty
  kubectl describe endpoints manual
  kubectl describe ingress,ingressclass,netpol
  kubectl describe sc zoned bare
  kubectl describe pv,pvc
  kubectl describe csinode paper
  kubectl describe pdb
  kubectl describe ns kube-public
  kubectl describe quota,limits -n kube-public
  kubectl describe clusterrole mixed
  kubectl describe runtimeclass
  kubectl describe cm noted
  kubectl describe secrets -A
  kubectl describe pod fail --show-events=false | head -2
  kubectl events --for cm/noted
  kubectl events --for cm/noted --types=normal --no-headers
  kubectl events --for cm/noted --types=Warning -w --request-timeout=1s
  kubectl events --for cm/noted -w --request-timeout=1s -o jsonpath='{.reason} '
  kubectl describe csr ann
  kubectl certificate approve ann
  kubectl certificate approve ann --force -o name
  kubectl certificate deny ann
  kubectl certificate deny csr/bob
  kubectl get csr -o jsonpath='{range .items[*].status.conditions[*]}{.type} {.status} {.reason} {.message}{"\n"}{end}'
  kubectl describe csr
