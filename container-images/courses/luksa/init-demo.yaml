# An init container that takes a second for each of its steps.
image: luksa/init-demo
describedTags: ["0.1"]
sizeMB: 1
contents: busybox
entrypoint: [sh, -c, 'for step in $(seq "${1:-5}"); do echo "Step $step of ${1:-5}"; sleep 1; done; echo Done', init-demo]
