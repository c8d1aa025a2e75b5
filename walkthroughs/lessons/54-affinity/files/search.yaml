apiVersion: v1
kind: Pod
metadata:
  name: search
spec:
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
          - matchExpressions:
              - { key: disk, operator: In, values: [ssd, nvme] }
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          preference:
            matchExpressions:
              - { key: price, operator: In, values: [low] }
  containers:
    - name: search
      image: nginx:1.27
