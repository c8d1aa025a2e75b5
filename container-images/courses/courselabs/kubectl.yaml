# kubectl with a shell, for the scripts of a CronJob.
image: sixeyed/kubectl
describedTags: ["1.21.0"]
sizeMB: 20
contents: busybox
entrypoint: [kubectl]
tools: [kubectl]
