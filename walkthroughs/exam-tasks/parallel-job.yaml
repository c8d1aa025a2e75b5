title: Run a Job several times in parallel
items: [ckad/workloads]
lesson: jobs
minutes: 5
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  colour: colour
  word: token
  runs: 4..6
  retries: 1..3
start: |
  kubectl create namespace <namespace>
text: |
  Create the Job `<app>` in the namespace `<namespace>`.

  - Its container has the image `busybox:1.36`, and runs `sh -c 'sleep 2; echo <word>'`.
  - It must succeed `<runs>` times, with `2` pods at a time.
  - It gives up after `<retries>` retries, or after `300` seconds in all.
  - Its pods have the label `batch=<colour>`.

  Let it run to its end.
goals:
  - title: The Job has these limits
    points: 2
    object: job/<app>
    namespace: <namespace>
    has: { spec: { completions: <runs>, parallelism: 2, backoffLimit: <retries>, activeDeadlineSeconds: 300 } }
  - title: It has succeeded <runs> times
    points: 2
    object: job/<app>
    namespace: <namespace>
    has: { status: { succeeded: <runs> } }
  - title: Its labelled pods have printed the word
    points: 1
    all:
      - { containerOf: job/<app>, namespace: <namespace>, image: busybox:1.36, command: sleep 2; echo <word> }
      - { object: job/<app>, namespace: <namespace>, has: { spec: { template: { metadata: { labels: { batch: <colour> } } } } } }
      - { logs: pods, namespace: <namespace>, labels: "batch=<colour>,job-name=<app>", contains: <word> }
solution: |
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: batch/v1
  kind: Job
  metadata: { name: <app> }
  spec:
    completions: <runs>
    parallelism: 2
    backoffLimit: <retries>
    activeDeadlineSeconds: 300
    template:
      metadata: { labels: { batch: <colour> } }
      spec:
        restartPolicy: Never
        containers: [{ name: main, image: busybox:1.36, command: [sh, -c, "sleep 2; echo <word>"] }]
  END
explanation: |
  `activeDeadlineSeconds` in the Job's spec limits the whole Job. In the pod's spec, it would limit each pod.
