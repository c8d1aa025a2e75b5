# Stands for a company's own DNS server.
apiVersion: v1
kind: Namespace
metadata: { name: office }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: dns, namespace: office }
data:
  Corefile: |
    corp.example:53 {
        hosts {
            192.0.2.25 mail.corp.example
        }
    }
---
apiVersion: v1
kind: Pod
metadata: { name: dns, namespace: office, labels: { app: dns } }
spec:
  containers:
    - name: dns
      image: registry.k8s.io/coredns/coredns:v1.12.1
      args: [-conf, /etc/coredns/Corefile]
      volumeMounts: [{ name: config, mountPath: /etc/coredns }]
  volumes: [{ name: config, configMap: { name: dns } }]
---
apiVersion: v1
kind: Service
metadata: { name: dns, namespace: office }
spec:
  clusterIP: 10.96.0.53
  selector: { app: dns }
  ports: [{ port: 53, protocol: UDP }]
