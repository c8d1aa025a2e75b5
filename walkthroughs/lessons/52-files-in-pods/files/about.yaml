apiVersion: v1
kind: Pod
metadata:
  name: about
  labels:
    stage: test
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: about
      image: busybox:1.37
      command: [sh, -c, 'while true; do echo "$NODE" $(cat /etc/pod/labels); sleep 5; done']
      env:
        - name: NODE
          valueFrom:
            fieldRef:
              fieldPath: spec.nodeName
      volumeMounts:
        - name: facts
          mountPath: /etc/pod
  volumes:
    - name: facts
      downwardAPI:
        items:
          - path: labels
            fieldRef:
              fieldPath: change-me
