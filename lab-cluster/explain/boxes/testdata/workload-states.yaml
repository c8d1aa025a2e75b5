# Workloads in typical, stuck and odd states, for tests and screenshots.
# A step is a shell script, a number of seconds, a button of the card, or a manifest.
rollout:
  open: deployments/web
  steps:
    - &web
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: &web-spec
        replicas: 4
        selector: &selector {matchLabels: {app: web}}
        strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 1}}
        template: &template
          metadata: {labels: {app: web}}
          spec:
            containers:
              - name: web
                image: nginx:1.27
                resources: {requests: {cpu: 200m}}
                readinessProbe: {httpGet: {path: /, port: 80}, initialDelaySeconds: 5, periodSeconds: 2}
    - &service kubectl expose deployment web --port 80 --type LoadBalancer
    - 20
    - cardAction: Send Traffic
    - 5
    - &update kubectl set image deployment/web web=nginx:1.28
    - 12
stuck:
  open: deployments/web
  steps: [*web, *service, 20, kubectl set image deployment/web web=nginx:1.288, 200]
stateful:
  open: statefulsets/db
  steps:
    - &db
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        replicas: 4
        serviceName: db
        selector: *selector
        template: *template
        volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
    - &headless {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: web}}}
    - 65
    - kubectl scale statefulset db --replicas 3
    - 20
    - kubectl delete pod db-1
    - 30
job:
  open: jobs/report
  steps:
    - apiVersion: batch/v1
      kind: Job
      metadata: {name: report}
      spec:
        completions: 2
        backoffLimit: 4
        template: {spec: {restartPolicy: Never, containers: &failing [{name: report, image: busybox:1.36, command: [sh, -c, sleep 6; exit 1]}]}}
    - 80
autoscaler:
  open: deployments/web
  steps: [*web, kubectl scale deployment web --replicas 3, &autoscale kubectl autoscale deployment web --min 2 --max 10 --cpu 50%, 70, cardAction: Add Load, 38]
daemon:
  open: daemonsets/agent
  steps:
    - &agent {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}, spec: {selector: *selector, template: *template}}
    - 35
    - kubectl set image daemonset/agent web=nginx:1.28
    - 10
cron:
  open: cronjobs/backup
  steps:
    - &backup kubectl create cronjob backup --image busybox:1.36 --schedule '* * * * *' -- sleep 140
    - kubectl patch cronjob backup -p '{"spec":{"concurrencyPolicy":"Forbid"}}'
    - 230
rest:
  open: deployments/web
  steps: [kubectl create deployment web --image nginx:1.27, *service, 20]
undone:
  open: deployments/web
  steps: [*web, 20, kubectl set image deployment/web web=nginx:1.288, 30, cardAction: Roll Back, 20]
overtaken:
  open: deployments/web
  steps: [*web, *service, 20, *update, 12, kubectl set env deployment/web MODE=fast, 3]
paused:
  open: deployments/web
  steps: [*web, *service, 20, kubectl rollout pause deployment/web, *update, 20]
recreate:
  open: deployments/web
  steps:
    - {<<: *web, spec: {<<: *web-spec, strategy: {type: Recreate}}}
    - *service
    - 20
    - cardAction: Send Traffic
    - 5
    - cardAction: Restart
    - 5
quota:
  open: deployments/web
  steps:
    - {<<: *web, spec: {<<: *web-spec, strategy: {rollingUpdate: {maxUnavailable: 0}}}}
    - kubectl create quota small --hard pods=4
    - 20
    - *update
    - 40
probe:
  open: deployments/web
  steps:
    - *web
    - *service
    - 20
    - kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","readinessProbe":{"httpGet":{"path":"/healthz"}}}]}}}}'
    - 90
no-node:
  open: deployments/web
  steps: [*web, 20, kubectl set resources deployment web --requests cpu=64, 40]
many:
  open: deployments/web
  steps:
    - kubectl create deployment web --image nginx:1.27 --replicas 30
    - kubectl patch deployment web -p '{"spec":{"minReadySeconds":10}}'
    - *service
    - 25
    - cardAction: Restart
    - 16
chart:
  open: deployments/release-observability-platform-query-frontend
  steps:
    - kubectl create deployment release-observability-platform-query-frontend --image ghcr.io/example/observability/query:2.14.0-debian-12-r3 --replicas 7
    - 20
    - >-
      kubectl patch deployment release-observability-platform-query-frontend -p '{"spec":{"minReadySeconds":20,"template":{
      "metadata":{"labels":{"helm.sh/chart":"platform-4.2.0"},"annotations":{"checksum/config":"9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"}},
      "spec":{"containers":[{"name":"query","image":"ghcr.io/example/observability/query:2.15.1-debian-12-r0","securityContext":{"readOnlyRootFilesystem":true}}]}}}}'
    - 35
partition:
  open: statefulsets/db
  steps:
    - *db
    - *headless
    - 65
    - kubectl patch statefulset db -p '{"spec":{"updateStrategy":{"rollingUpdate":{"partition":3}}}}'
    - kubectl set image statefulset/db web=nginx:1.28
    - 30
    - cardAction: Set partition to 2
    - 30
only-pod:
  open: statefulsets/db
  steps:
    - <<: *db
      spec:
        selector: *selector
        template:
          <<: *template
          spec:
            initContainers: [{name: setup, image: redis:7.2, command: [sleep, '5']}]
            containers: [{name: db, image: redis:7.2, args: [--appendonly, 'yes']}]
    - 20
    - >-
      kubectl patch statefulset db -p '{"spec":{"template":{"metadata":{"labels":{"tier":"data"}},"spec":{"initContainers":[{"name":"setup","image":"redis:7.4"}],
      "containers":[{"name":"db","image":"redis:7.4","args":["--appendonly","yes","--databases","4"]}]}}}}'
    - 4
early-update:
  open: statefulsets/db
  steps: [*db, *headless, 15, kubectl set image statefulset/db web=nginx:1.28, 1]
early-daemon-update:
  open: daemonsets/agent
  steps: [*agent, 5, kubectl set image daemonset/agent web=nginx:1.28, 3]
no-claim:
  open: statefulsets/db
  steps:
    - <<: *db
      spec:
        replicas: 7
        selector: *selector
        template: *template
        volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
    - 60
on-delete:
  open: daemonsets/agent
  steps:
    - {<<: *agent, spec: {selector: *selector, template: *template, updateStrategy: {type: OnDelete}}}
    - 20
    - kubectl set image daemonset/agent web=nginx:1.28
    - 10
    - cardAction: Delete a pod
    - 20
no-label:
  open: daemonsets/agent
  steps:
    - *agent
    - kubectl patch daemonset agent -p '{"spec":{"template":{"spec":{"nodeSelector":{"disk":"ssd"}}}}}'
    - 30
restarts:
  open: jobs/report
  steps:
    - {apiVersion: batch/v1, kind: Job, metadata: {name: report}, spec: {backoffLimit: 3, template: {spec: {restartPolicy: OnFailure, containers: *failing}}}}
    - 120
parallel:
  open: jobs/resize
  steps:
    - apiVersion: batch/v1
      kind: Job
      metadata: {name: resize}
      spec: {completions: 20, parallelism: 3, template: {spec: {restartPolicy: Never, containers: [{name: resize, image: busybox:1.36, command: [sleep, '5']}]}}}
    - 30
suspended:
  open: cronjobs/backup
  steps: [*backup, 65, cardAction: Suspend, 150]
no-metrics:
  open: horizontalpodautoscalers/web
  steps: [kubectl create deployment web --image nginx:1.27 --replicas 2, *autoscale, 70]
no-target:
  open: horizontalpodautoscalers/web
  steps: [*web, *autoscale, kubectl delete deployment web, 40]
scale-down:
  open: deployments/web
  steps: [*web, *autoscale, 60, cardAction: Add Load, 90, cardAction: Stop the load, 120]
new-cron-template:
  open: cronjobs/nightly
  steps:
    - kubectl create cronjob nightly --image busybox:1.36 --schedule '0 20 * * *' -- date
    - 10
    - kubectl set image cronjob/nightly nightly=busybox:1.37
    - 5
sentinel:
  open: statefulsets/cache
  steps:
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: cache}
      spec:
        selector: {matchLabels: {app: cache}}
        template:
          metadata: {labels: {app: cache}}
          spec:
            volumes: [{name: data, emptyDir: {}}]
            initContainers:
              - {name: configure, image: redis:7.4, command: [sh, -c, echo sentinel monitor main 127.0.0.1 6379 1 > /data/s.conf], volumeMounts: &data [{name: data, mountPath: /data}]}
            containers:
              - {name: redis, image: redis:7.4}
              - {name: sentinel, image: redis:7.4, command: [redis-sentinel, /data/s.conf], volumeMounts: *data, readinessProbe: {exec: {command: [sh, -c, redis-cli -p 26379 sentinel get-master-addr-by-name main | grep -x 6379]}}}
    - 60
invalid-image-after-init:
  open: deployments/web
  steps:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            initContainers: [{name: prepare, image: busybox:1.36, command: ['true']}]
            containers: [{name: web, image: 'nginx:[[ version ]]'}]
    - until kubectl get pods | grep -q PodInitializing; do sleep 0.1; done
update-resets-replicas:
  open: deployments/web
  steps:
    - kubectl create deployment web --image nginx:1.27 --replicas 2
    - 20
    - >-
      kubectl patch deployment web -p '{"spec":{"replicas":1,"template":{"spec":{"containers":[{"name":"nginx","readinessProbe":{"tcpSocket":{"port":80},"initialDelaySeconds":20}}]}}}}'
    - 2
    - kubectl scale deployment web --replicas 2
    - 2
program-not-simulated:
  open: daemonsets/agent
  steps:
    - kubectl create secret generic login --from-literal user=watchman
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: scripts}, data: {start.sh: "#!/bin/sh\nset -e\ncp /usr/bin/agent /tmp/\n/tmp/agent\n"}}
    - apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: agent}
      spec:
        selector: {matchLabels: {app: agent}}
        updateStrategy: {rollingUpdate: {maxUnavailable: 10}}
        template:
          metadata: {labels: {app: agent, chart: node-agent-1.9.0}}
          spec:
            containers: [{name: agent, image: example/watchman-agent:v1.20.0, command: [/scripts/start.sh], volumeMounts: [{name: scripts, mountPath: /scripts}]}]
            volumes: [{name: scripts, configMap: {name: scripts, defaultMode: 493}}]
    - 30
    - >-
      kubectl patch daemonset agent -p '{"spec":{"template":{"metadata":{"labels":{"chart":"node-agent-2.0.0"}},"spec":{"containers":[{"name":"agent","image":"ghcr.io/example/watchman-agent:v1.21.0","envFrom":[{"secretRef":{"name":"login"}}],"env":[{"name":"NODE","valueFrom":{"fieldRef":{"fieldPath":"spec.nodeName"}}}]}]}}}}'
    - 30
both-revisions-lack-claims:
  open: deployments/web
  steps:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            volumes: [{name: a, persistentVolumeClaim: {claimName: pages}}, {name: b, persistentVolumeClaim: {claimName: logs}}]
            containers: [{name: web, image: nginx:1.27}]
    - 20
    - kubectl set image deployment/web web=nginx:1.28
    - 5
restarted-by-probe:
  open: deployments/web
  steps:
    - <<: *web
      spec:
        replicas: 1
        selector: *selector
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "nginx:1.27", livenessProbe: {httpGet: {path: /alive, port: 80}}}]}}
    - 75
outage-has-ended:
  open: deployments/web
  steps:
    - {<<: *web, spec: {<<: *web-spec, strategy: {type: Recreate}}}
    - 20
    - *update
    - 15
