# Serves metrics of the types External and Object to autoscalers. Its image exists only in kubelab.
# Set a value: kubectl -n kube-system exec deploy/metrics-adapter -- set-metric queue_length 30
apiVersion: apps/v1
kind: Deployment
metadata: { name: metrics-adapter, namespace: kube-system }
spec:
  selector:
    matchLabels: { app: metrics-adapter }
  template:
    metadata:
      labels: { app: metrics-adapter }
    spec:
      containers:
        - name: adapter
          image: kubelab/metrics-adapter:1
          ports: [{ containerPort: 6443 }]
          readinessProbe: { tcpSocket: { port: 6443 }, periodSeconds: 5 }
---
apiVersion: v1
kind: Service
metadata: { name: metrics-adapter, namespace: kube-system }
spec:
  selector: { app: metrics-adapter }
  ports: [{ port: 443, targetPort: 6443 }]
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: { name: v1beta1.external.metrics.k8s.io }
spec:
  group: external.metrics.k8s.io
  version: v1beta1
  groupPriorityMinimum: 100
  versionPriority: 100
  service: { name: metrics-adapter, namespace: kube-system }
  insecureSkipTLSVerify: true
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: { name: v1beta2.custom.metrics.k8s.io }
spec:
  group: custom.metrics.k8s.io
  version: v1beta2
  groupPriorityMinimum: 100
  versionPriority: 100
  service: { name: metrics-adapter, namespace: kube-system }
  insecureSkipTLSVerify: true
