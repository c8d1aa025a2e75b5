title: Schedule a CronJob, and try it at once
items: [ckad/workloads]
lesson: jobs
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  word: token
  hour: 1..5
  minute: [15, 30, 45]
  kept: 4..6
start: |
  kubectl create namespace <namespace>
text: |
  1. Create the CronJob `<app>` in the namespace `<namespace>`. It runs `echo <word>` in `busybox:1.36` every day at
     `0<hour>:<minute>`, in the time zone `Europe/Lisbon`.
  2. A run is skipped while the one before is still active. Kubernetes ends a Job after `40` seconds.
  3. The CronJob keeps `<kept>` successful Jobs and `2` failed ones.
  4. Start the Job `<app>-test` from the CronJob now.
goals:
  - title: The schedule and the container are right
    points: 2
    all:
      - object: cronjob/<app>
        namespace: <namespace>
        has: { spec: { timeZone: Europe/Lisbon, suspend: false } }
        where: >-
          object.spec.schedule.trim().matches('^<minute> +0?<hour> +([*?]|[*]/1|1-31) +([*]|[*]/1|1-12)
          +([*?]|[*]/1|0-6|(?i:sun-sat))$')
        wanted: the schedule <minute> <hour> * * *
      - { containerOf: cronjob/<app>, namespace: <namespace>, image: busybox:1.36, command: echo <word> }
  - title: The policies are set
    points: 2
    object: cronjob/<app>
    namespace: <namespace>
    has:
      spec:
        concurrencyPolicy: Forbid
        successfulJobsHistoryLimit: <kept>
        failedJobsHistoryLimit: 2
        jobTemplate: { spec: { activeDeadlineSeconds: 40 } }
  - title: The test has run
    points: 1
    all:
      - object: job/<app>-test
        namespace: <namespace>
        where: object.metadata.ownerReferences.exists(owner, owner.kind == 'CronJob' && owner.name == '<app>')
        wanted: a Job that was created from the CronJob, with --from=cronjob/<app>
      - { logs: pods, namespace: <namespace>, labels: job-name=<app>-test, contains: <word> }
solution: |
  kubectl -n <namespace> create cronjob <app> --image=busybox:1.36 --schedule='<minute> <hour> * * *' -- echo <word>
  kubectl -n <namespace> edit cronjob <app> <<'DIFF'
  -concurrencyPolicy: Allow
  -failedJobsHistoryLimit: 1
  +concurrencyPolicy: Forbid
  +failedJobsHistoryLimit: 2
  @@
     spec:
  +    activeDeadlineSeconds: 40
  @@
  -successfulJobsHistoryLimit: 3
  +successfulJobsHistoryLimit: <kept>
  +timeZone: Europe/Lisbon
  DIFF
  kubectl -n <namespace> create job <app>-test --from=cronjob/<app>
explanation: |
  A schedule begins with the minute. `kubectl create job --from` runs the template without waiting for the schedule.
