title: Let a Job with a helper container complete
items: [ckad/multi-container]
lesson: sidecars
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  token: token
start: |
  kubectl create namespace <namespace>
  mkdir -p /opt/course
  cat > /opt/course/job.yaml <<'END'
  apiVersion: batch/v1
  kind: Job
  metadata: { name: <app>, namespace: <namespace> }
  spec:
    template:
      spec:
        restartPolicy: Never
        containers:
          - name: work
            image: busybox:1.36
            command: [sh, -c, "until wget -qO- localhost:5678; do sleep 1; done"]
          - name: proxy
            image: hashicorp/http-echo:1.0
            args: [-text=<token>]
  END
  kubectl apply -f /opt/course/job.yaml
text: |
  The Job `<app>` in the namespace `<namespace>` never completes, although its container `work` has ended. Its manifest is
  `/opt/course/job.yaml`.

  1. Change the manifest: `proxy` starts before `work`, runs beside it, and is stopped by Kubernetes when `work` has ended.
  2. Replace the Job, and let it complete.
goals:
  - title: The manifest has proxy as a sidecar
    points: 1
    run: |
      kubectl create --dry-run=client -f /opt/course/job.yaml -o jsonpath='{.spec.template.spec.initContainers[?(@.name=="proxy")].restartPolicy}'
    is: Always
    about: the restartPolicy of the init container proxy in job.yaml
  - title: The Job has completed with the proxy's answer
    points: 3
    all:
      - object: job/<app>
        namespace: <namespace>
        has: { spec: { template: { spec: { initContainers: [{ name: proxy }] } } }, status: { succeeded: 1 } }
      - { logs: pods, namespace: <namespace>, labels: job-name=<app>, container: work, contains: <token> }
      - { unchanged: job/<app>, namespace: <namespace>, only: [work.command, work.image] }
solution: |
  vi /opt/course/job.yaml <<'DIFF'
  +initContainers:
     - name: proxy
  +    restartPolicy: Always
  DIFF
  kubectl replace --force -f /opt/course/job.yaml
explanation: |
  A sidecar is an init container with `restartPolicy: Always`. It does not keep a Job from completing. A Job's template cannot be
  changed, so the Job must be created again.
