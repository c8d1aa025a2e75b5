right:
  - |
    kubectl -n <namespace> create cronjob <app> --image=busybox:1.36 --schedule='<minute> 0<hour> * * 0-6' --restart=Never -- /bin/sh -c 'echo "<word>"'
    kubectl -n <namespace> patch cronjob <app> -p '
    spec:
      timeZone: Europe/Lisbon
      concurrencyPolicy: Forbid
      successfulJobsHistoryLimit: <kept>
      failedJobsHistoryLimit: 2
      jobTemplate: { spec: { activeDeadlineSeconds: 40 } }'
    kubectl -n <namespace> create job <app>-test --from=cronjob/<app>
wrong:
  - replace: --from=cronjob/<app>
    with: --image=busybox:1.36 -- echo <word>
