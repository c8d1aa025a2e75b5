# Takes as many CPUs and as much memory as its options say: -cpus 2 -mem-total 500Mi
image: vish/stress
sizeMB: 4
server: [go-stress]
ports: []
startTime: 10ms
memory: 1Mi
executables: [/stress]
contents: none
