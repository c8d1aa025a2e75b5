# The build runs this pod, so that the saved compiled code includes the shell of containers.
apiVersion: v1
kind: Pod
metadata:
  name: shell
spec:
  restartPolicy: Never
  containers:
    - name: shell
      image: busybox
      command: [sh, -c, "for word in a b; do echo $word; done | wc -l"]
