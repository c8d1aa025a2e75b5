# Each pod gets a GPU of its own, and prints its name. Apply gpu-driver.yaml first.
# Scale to 7 replicas, and ask why one pod is pending.
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  name: large-gpu
spec:
  spec:
    devices:
      requests:
        - name: gpu
          exactly:
            deviceClassName: gpu.example.com
            selectors:
              - cel:
                  expression: device.capacity['gpu.example.com'].memory.isGreaterThan(quantity('40Gi'))
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: trainer
spec:
  replicas: 2
  selector:
    matchLabels: { app: trainer }
  template:
    metadata:
      labels: { app: trainer }
    spec:
      terminationGracePeriodSeconds: 1
      resourceClaims:
        - name: gpu
          resourceClaimTemplateName: large-gpu
      containers:
        - name: trainer
          image: busybox:1.37
          command: [sh, -c, "env | grep GPU_DEVICE; sleep infinity"]
          resources:
            claims:
              - name: gpu
