# Services and EndpointSlices. kube-proxy 1.34 wrote the rules in this folder for them, on node-1.
apiVersion: v1
kind: Service
metadata: {name: plain, namespace: default}
spec: {clusterIP: 10.96.10.1, ports: [{name: http, port: 80, targetPort: 8080}]}
---
apiVersion: v1
kind: Service
metadata: {name: sticky, namespace: default}
spec: {clusterIP: 10.96.10.2, sessionAffinity: ClientIP, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: v1
kind: Service
metadata: {name: nodeport, namespace: default}
spec: {type: NodePort, clusterIP: 10.96.10.3, ports: [{name: a, port: 80, targetPort: 8080, nodePort: 30080}, {name: b, port: 53, protocol: UDP, targetPort: 53, nodePort: 30053}]}
---
apiVersion: v1
kind: Service
metadata: {name: lb, namespace: default}
spec: {type: LoadBalancer, clusterIP: 10.96.10.4, loadBalancerSourceRanges: [198.51.100.0/25], ports: [{port: 443, targetPort: 8443, nodePort: 30443}]}
status: {loadBalancer: {ingress: [{ip: 198.51.100.10, ipMode: VIP}]}}
---
apiVersion: v1
kind: Service
metadata: {name: local, namespace: default}
spec: {type: LoadBalancer, clusterIP: 10.96.10.5, externalTrafficPolicy: Local, healthCheckNodePort: 32000, ports: [{port: 80, targetPort: 8080, nodePort: 30081}]}
status: {loadBalancer: {ingress: [{ip: 198.51.100.11, ipMode: VIP}]}}
---
apiVersion: v1
kind: Service
metadata: {name: inside, namespace: default}
spec: {clusterIP: 10.96.10.6, internalTrafficPolicy: Local, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: v1
kind: Service
metadata: {name: empty, namespace: default}
spec: {type: NodePort, clusterIP: 10.96.10.7, ports: [{port: 80, targetPort: 8080, nodePort: 30082}]}
---
apiVersion: v1
kind: Service
metadata: {name: extip, namespace: default}
spec: {clusterIP: 10.96.10.8, externalIPs: [198.51.100.200], ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: plain-x, namespace: default, labels: {kubernetes.io/service-name: plain}}
addressType: IPv4
ports: [{name: "http", port: 8080, protocol: TCP}]
endpoints:
  - {addresses: [10.244.1.5], nodeName: node-1, conditions: {ready: true, serving: true, terminating: false}}
  - {addresses: [10.244.2.6], nodeName: node-2, conditions: {ready: true, serving: true, terminating: false}}
  - {addresses: [10.244.3.7], nodeName: node-3, conditions: {ready: true, serving: true, terminating: false}}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: sticky-x, namespace: default, labels: {kubernetes.io/service-name: sticky}}
addressType: IPv4
ports: [{name: "", port: 8080, protocol: TCP}]
endpoints:
  - {addresses: [10.244.1.5], nodeName: node-1, conditions: {ready: true, serving: true, terminating: false}}
  - {addresses: [10.244.2.6], nodeName: node-2, conditions: {ready: true, serving: true, terminating: false}}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: nodeport-x, namespace: default, labels: {kubernetes.io/service-name: nodeport}}
addressType: IPv4
ports: [{name: "a", port: 8080, protocol: TCP}, {name: "b", port: 53, protocol: UDP}]
endpoints:
  - {addresses: [10.244.1.5], nodeName: node-1, conditions: {ready: true, serving: true, terminating: false}}
  - {addresses: [10.244.2.6], nodeName: node-2, conditions: {ready: true, serving: true, terminating: false}}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: lb-x, namespace: default, labels: {kubernetes.io/service-name: lb}}
addressType: IPv4
ports: [{name: "", port: 8443, protocol: TCP}]
endpoints:
  - {addresses: [10.244.1.5], nodeName: node-1, conditions: {ready: true, serving: true, terminating: false}}
  - {addresses: [10.244.2.6], nodeName: node-2, conditions: {ready: true, serving: true, terminating: false}}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: local-x, namespace: default, labels: {kubernetes.io/service-name: local}}
addressType: IPv4
ports: [{name: "", port: 8080, protocol: TCP}]
endpoints:
  - {addresses: [10.244.1.5], nodeName: node-1, conditions: {ready: true, serving: true, terminating: false}}
  - {addresses: [10.244.2.6], nodeName: node-2, conditions: {ready: true, serving: true, terminating: false}}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: inside-x, namespace: default, labels: {kubernetes.io/service-name: inside}}
addressType: IPv4
ports: [{name: "", port: 8080, protocol: TCP}]
endpoints:
  - {addresses: [10.244.1.5], nodeName: node-1, conditions: {ready: true, serving: true, terminating: false}}
  - {addresses: [10.244.2.6], nodeName: node-2, conditions: {ready: true, serving: true, terminating: false}}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: extip-x, namespace: default, labels: {kubernetes.io/service-name: extip}}
addressType: IPv4
ports: [{name: "", port: 8080, protocol: TCP}]
endpoints:
  - {addresses: [10.244.1.5], nodeName: node-1, conditions: {ready: true, serving: true, terminating: false}}
  - {addresses: [10.244.2.6], nodeName: node-2, conditions: {ready: true, serving: true, terminating: false}}
