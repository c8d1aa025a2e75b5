# One application that uses every row of the table of fields, and that runs in a simulated cluster.
apiVersion: v1
kind: Namespace
metadata:
  name: shop
  labels:
    pod-security.kubernetes.io/audit: restricted
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: { name: important }
value: 1000
globalDefault: false
description: For the shop.
---
apiVersion: v1
kind: LimitRange
metadata: { name: defaults, namespace: shop }
spec:
  limits:
    - type: Container
      default: { cpu: 500m, memory: 256Mi }
      defaultRequest: { cpu: 10m, memory: 32Mi }
      min: { cpu: 1m }
      max: { cpu: "2" }
---
apiVersion: v1
kind: ResourceQuota
metadata: { name: team, namespace: shop }
spec:
  hard:
    pods: "40"
    requests.memory: 8Gi
    limits.cpu: "40"
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: web, namespace: shop }
automountServiceAccountToken: true
imagePullSecrets:
  - name: registry
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: reader, namespace: shop }
rules:
  - apiGroups: [""]
    resources: [configmaps, pods]
    resourceNames: [settings]
    verbs:
      - get
      - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: metrics-reader }
rules:
  - nonResourceURLs: [/metrics]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: reader, namespace: shop }
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: reader
subjects:
  - kind: ServiceAccount
    name: web
    namespace: shop
  - kind: User
    name: jane
    apiGroup: rbac.authorization.k8s.io
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: metrics-reader }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: metrics-reader }
subjects:
  - { kind: ServiceAccount, name: web, namespace: shop }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
  namespace: shop
  annotations:
    owner: hunter2
immutable: true
data:
  GREETING: hunter2
  motd: |
    Welcome!
    # This is no comment.
---
apiVersion: v1
kind: Secret
metadata: { name: login, namespace: shop }
type: Opaque
immutable: false
data:
  user: aHVudGVyMg==
stringData:
  password: hunter2
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: fast }
provisioner: disk.csi.cloud.lab
parameters:
  type: ssd
reclaimPolicy: Retain
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: archive }
spec:
  capacity:
    storage: 2G
  accessModes: [ReadWriteMany]
  volumeMode: Filesystem
  storageClassName: manual
  persistentVolumeReclaimPolicy: Retain
  hostPath:
    path: /mnt/archive
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: archive, namespace: shop }
spec:
  accessModes:
    - ReadWriteMany
  storageClassName: manual
  volumeName: archive
  resources:
    requests:
      storage: 1.5G
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  namespace: shop
  labels:
    team: shop
spec:
  replicas: 2
  minReadySeconds: 1
  revisionHistoryLimit: 3
  progressDeadlineSeconds: 300
  paused: false
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 50%
      maxUnavailable: 0
  selector:
    matchLabels:
      app: web
    matchExpressions:
      - key: app
        operator: In
        values: [web]
  template:
    metadata:
      name: unused
      labels:
        app: web
      annotations:
        prometheus.io/scrape: "true"
    spec:
      serviceAccountName: web
      serviceAccount: web
      priorityClassName: important
      schedulerName: default-scheduler
      terminationGracePeriodSeconds: 10
      dnsPolicy: ClusterFirst
      nodeSelector:
        kubernetes.io/os: linux
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - key: kubernetes.io/arch
                    operator: In
                    values: [amd64, arm64]
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 10
              preference:
                matchExpressions:
                  - { key: kubernetes.io/arch, operator: NotIn, values: [arm64] }
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: web
                matchExpressions:
                  - { key: app, operator: In, values: [web] }
        podAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 50
              podAffinityTerm:
                topologyKey: topology.kubernetes.io/zone
                labelSelector:
                  matchLabels:
                    app: db
                  matchExpressions:
                    - { key: app, operator: In, values: [db] }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: web
      tolerations:
        - key: dedicated
          operator: Equal
          value: shop
          effect: NoExecute
          tolerationSeconds: 120
      initContainers:
        - name: prepare
          image: busybox:1.37
          workingDir: /tmp
          command:
            - sh
            - -c
          args:
            - echo hunter2
        - name: helper
          image: busybox
          restartPolicy: Always
          command: [sleep, "3600"]
          livenessProbe:
            exec:
              command: ["true"]
      containers:
        - name: nginx
          image: nginx:1.27
          imagePullPolicy: IfNotPresent
          ports:
            - name: http
              containerPort: 80
              protocol: TCP
              hostPort: 8080
          env:
            - name: DB_URL
              value: postgres://shop:hunter2@db:5432/shop
            - name: PASSWORD
              valueFrom:
                secretKeyRef:
                  name: login
                  key: password
                  optional: false
            - name: POD
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.name
            - name: MEMORY
              valueFrom:
                resourceFieldRef:
                  resource: limits.memory
          envFrom:
            - prefix: SHOP_
              configMapRef:
                name: settings
                optional: true
          resources:
            requests:
              cpu: 100m
              memory: 64Mi
            limits: { cpu: 1.5, memory: 128Mi }
          startupProbe:
            tcpSocket:
              port: 80
            periodSeconds: 2
            failureThreshold: 30
          readinessProbe:
            httpGet:
              path: "/?token=hunter2"
              port: http
              scheme: HTTP
              httpHeaders:
                - name: Authorization
                  value: hunter2
            initialDelaySeconds: 1
            timeoutSeconds: 2
            successThreshold: 2
          lifecycle:
            postStart:
              exec:
                command: ["true"]
            preStop:
              sleep:
                seconds: 5
          volumeMounts:
            - name: settings
              mountPath: /etc/motd
              subPath: welcome
              readOnly: true
            - { name: login, mountPath: /login }
            - { name: all, mountPath: /all }
            - { name: cache, mountPath: /cache }
            - { name: archive, mountPath: /archive }
            - { name: logs, mountPath: /logs }
      volumes:
        - name: settings
          configMap:
            name: settings
            defaultMode: 0644
            optional: false
            items:
              - key: motd
                path: welcome
        - name: login
          secret:
            secretName: login
        - name: all
          projected:
            sources:
              - configMap:
                  name: settings
        - name: cache
          emptyDir:
            medium: Memory
            sizeLimit: 16Mi
        - name: archive
          persistentVolumeClaim:
            claimName: archive
            readOnly: true
        - name: logs
          hostPath:
            path: /var/log/shop
            type: DirectoryOrCreate
---
apiVersion: v1
kind: Service
metadata: { name: web, namespace: shop }
spec:
  type: LoadBalancer
  sessionAffinity: ClientIP
  externalTrafficPolicy: Local
  selector:
    app: web
  ports:
    - name: http
      port: 80
      targetPort: http
      nodePort: 30080
      appProtocol: http
      protocol: TCP
---
apiVersion: v1
kind: Service
metadata: { name: db, namespace: shop }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: db }
  ports:
    - port: 5432
---
apiVersion: v1
kind: Service
metadata: { name: pay, namespace: shop }
spec:
  type: ExternalName
  externalName: pay.example
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db, namespace: shop }
spec:
  serviceName: db
  replicas: 1
  minReadySeconds: 0
  revisionHistoryLimit: 1
  podManagementPolicy: OrderedReady
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
  selector:
    matchLabels: { app: db }
    matchExpressions:
      - { key: app, operator: In, values: [db] }
  template:
    metadata:
      labels: { app: db }
    spec:
      automountServiceAccountToken: false
      imagePullSecrets:
        - name: registry
      securityContext:
        runAsUser: 1000
        runAsGroup: 1000
        runAsNonRoot: true
        fsGroup: 2000
        supplementalGroups: [3000]
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: db
          image: busybox:1.37
          command: [sleep, "3600"]
          volumeMounts:
            - { name: data, mountPath: /data }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        storageClassName: fast
        resources:
          requests: { storage: 1Gi }
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: agent, namespace: shop }
spec:
  minReadySeconds: 5
  revisionHistoryLimit: 0
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 10%
  selector:
    matchLabels: { app: agent }
    matchExpressions:
      - { key: app, operator: In, values: [agent] }
  template:
    metadata:
      labels: { app: agent }
    spec:
      hostNetwork: true
      hostPID: true
      containers:
        - name: agent
          image: busybox:1.37
          command: [sleep, "3600"]
          readinessProbe:
            grpc:
              port: 9090
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: { name: worker, namespace: shop }
spec:
  replicas: 1
  minReadySeconds: 60
  selector:
    matchLabels: { app: worker }
    matchExpressions:
      - { key: app, operator: In, values: [worker] }
  template:
    metadata:
      labels: { app: worker }
    spec:
      containers:
        - name: worker
          image: busybox:1.37
          command: [sleep, "3600"]
          securityContext:
            runAsUser: 1000
            runAsGroup: 1000
            runAsNonRoot: true
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            privileged: false
            seccompProfile:
              type: RuntimeDefault
            capabilities:
              drop: [ALL]
              add:
                - NET_BIND_SERVICE
---
apiVersion: v1
kind: Pod
metadata: { name: once, namespace: shop }
spec:
  nodeName: node-1
  hostname: single
  enableServiceLinks: false
  restartPolicy: Never
  activeDeadlineSeconds: 3600
  containers:
    - name: once
      image: busybox:1.37
      command: [sleep, "100"]
      stdin: true
      tty: true
      terminationMessagePath: /tmp/last
      terminationMessagePolicy: FallbackToLogsOnError
---
apiVersion: batch/v1
kind: CronJob
metadata: { name: report, namespace: shop }
spec:
  schedule: "* * * * *"
  timeZone: Europe/Berlin
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 90
  successfulJobsHistoryLimit: 1
  suspend: false
  jobTemplate:
    spec:
      completions: 2
      parallelism: 2
      completionMode: Indexed
      backoffLimit: 1
      activeDeadlineSeconds: 600
      ttlSecondsAfterFinished: 86400
      suspend: false
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: report
              image: busybox:1.37
              command: ["true"]
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: web, namespace: shop }
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: web
  minReplicas: 2
  maxReplicas: 3
  metrics:
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: 70
    - type: Resource
      resource:
        name: memory
        target:
          type: AverageValue
          averageValue: 100Mi
  behavior:
    scaleDown:
      stabilizationWindowSeconds: 300
---
apiVersion: autoscaling/v1
kind: HorizontalPodAutoscaler
metadata: { name: worker, namespace: shop }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: ReplicaSet, name: worker }
  maxReplicas: 1
  targetCPUUtilizationPercentage: 80
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: web, namespace: shop }
spec:
  minAvailable: 50%
  selector:
    matchLabels:
      app: web
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: db, namespace: shop }
spec:
  maxUnavailable: 1
  selector:
    matchExpressions:
      - { key: app, operator: In, values: [db] }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: db, namespace: shop }
spec:
  podSelector:
    matchLabels:
      app: db
    matchExpressions:
      - { key: app, operator: In, values: [db] }
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app: web
        - namespaceSelector: {}
          podSelector:
            matchLabels:
              role: backup
        - ipBlock:
            cidr: 192.0.2.0/24
            except:
              - 192.0.2.128/25
      ports:
        - port: 5432
          protocol: TCP
  egress:
    - {}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: open, namespace: shop }
spec:
  podSelector: {}
  ingress:
    - {}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: shop, namespace: shop }
spec:
  ingressClassName: nginx
  tls:
    - hosts: [shop.example]
      secretName: certificate
  rules:
    - host: shop.example
      http:
        paths:
          - path: /shop
            pathType: Prefix
            backend:
              service:
                name: web
                port:
                  number: 80
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: { name: entrance, namespace: shop }
spec:
  gatewayClassName: kubelab
  listeners:
    - name: http
      port: 80
      protocol: HTTP
      hostname: "*.shop.example"
      allowedRoutes:
        namespaces:
          from: Same
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: shop, namespace: shop }
spec:
  parentRefs:
    - name: entrance
      namespace: shop
      sectionName: http
  hostnames: [www.shop.example]
  rules:
    - matches:
        - path:
            type: PathPrefix
            value: /
      backendRefs:
        - name: web
          port: 80
          weight: 9
        - name: db
          port: 5432
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: { name: other }
spec:
  controller: example.com/other
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: boats.example.com }
spec:
  group: example.com
  scope: Namespaced
  names:
    kind: Boat
    plural: boats
    shortNames: [bt]
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
