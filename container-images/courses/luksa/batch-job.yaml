# Works for two minutes, and succeeds.
image: luksa/batch-job
describedTags: [latest]
sizeMB: 1
contents: busybox
entrypoint: [sh, -c, 'echo "$(date) The job has begun"; sleep 120; echo "$(date) The job is done"']
