apiVersion: v1
kind: Pod
metadata:
  name: leak
spec:
  restartPolicy: Never
  containers:
    - name: leak
      image: polinux/stress
      # No requests and no limits. It takes almost all memory of the node.
      command: ["stress", "--vm", "1", "--vm-bytes", "7930M", "--vm-hang", "0"]
