right:
  - |
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: batch/v1
    kind: Job
    metadata: { name: <app> }
    spec:
      completions: <runs>
      completionMode: Indexed
      parallelism: 2
      backoffLimit: <retries>
      activeDeadlineSeconds: 300
      template:
        metadata: { labels: { batch: <colour> } }
        spec:
          restartPolicy: OnFailure
          containers: [{ name: main, image: busybox:1.36, command: [/bin/sh, -c], args: ["sleep 2; echo <word>"] }]
    END
