title: Limit a namespace, and give its containers defaults
items: [ckad/quotas, cka/scheduling]
lesson: namespaces-and-quota
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  colour: colour
  pods: 5..9
  size: [{ request: 64Mi, limit: 128Mi }, { request: 96Mi, limit: 192Mi }, { request: 128Mi, limit: 256Mi }]
start: |
  kubectl create namespace <namespace>
text: |
  In the namespace `<namespace>`:

  1. Create the ResourceQuota `<colour>`. It allows `<pods>` pods, `2Gi` of requested memory and no Service of type NodePort.
  2. Create the LimitRange `<colour>`. A container without its own values requests `<size.request>` of memory, and is limited to
     `<size.limit>`. No container may have a limit above `512Mi`.
  3. Create the Pod `<app>` with the image `nginx:1.27` and these defaults.
goals:
  - title: The quota is set
    points: 2
    all:
      - { object: resourcequota/<colour>, namespace: <namespace>, has: { spec: { hard: { services.nodeports: "0" } } } }
      - any:
          - { object: resourcequota/<colour>, namespace: <namespace>, has: { spec: { hard: { pods: <pods> } } } }
          - { object: resourcequota/<colour>, namespace: <namespace>, has: { spec: { hard: { count/pods: <pods> } } } }
      - any:
          - { object: resourcequota/<colour>, namespace: <namespace>, has: { spec: { hard: { requests.memory: 2Gi } } } }
          - { object: resourcequota/<colour>, namespace: <namespace>, has: { spec: { hard: { memory: 2Gi } } } }
  - title: The LimitRange is set
    points: 2
    object: limitrange/<colour>
    namespace: <namespace>
    has: { spec: { limits: [{ max: { memory: 512Mi }, default: { memory: <size.limit> }, defaultRequest: { memory: <size.request> } }] } }
  - title: The pod runs with the defaults
    points: 1
    all:
      - { containerOf: pod/<app>, namespace: <namespace>, image: nginx:1.27 }
      - object: pod/<app>
        namespace: <namespace>
        has: { spec: { containers: [{ resources: { requests: { memory: <size.request> }, limits: { memory: <size.limit> } } }] } }
        condition: Ready
solution: |
  kubectl -n <namespace> create quota <colour> --hard=pods=<pods>,requests.memory=2Gi,services.nodeports=0
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: v1
  kind: LimitRange
  metadata: { name: <colour> }
  spec:
    limits:
      - type: Container
        defaultRequest: { memory: <size.request> }
        default: { memory: <size.limit> }
        max: { memory: 512Mi }
  END
  kubectl -n <namespace> run <app> --image=nginx:1.27
explanation: |
  A quota on memory rejects every pod without a request. A LimitRange fills that request in when the pod is created.
