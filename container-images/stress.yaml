# Uses as much CPU and memory as its options say. The image has no entry point: the pod names the command.
image: polinux/stress
sizeMB: 4
contents: busybox
args: command
command: [stress]
tools: [stress]
