# Gives each worker two made-up GPUs, with Kubernetes' example driver for dynamic resource allocation (DRA).
# See them: kubectl get resourceslices. Then apply gpu-pods.yaml.
apiVersion: v1
kind: Namespace
metadata:
  name: dra-tutorial
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  name: gpu.example.com
spec:
  selectors:
    - cel:
        expression: device.driver == 'gpu.example.com'
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: dra-example-driver-service-account
  namespace: dra-tutorial
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: dra-example-driver-role
rules:
  - apiGroups: [resource.k8s.io]
    resources: [resourceslices]
    verbs: [get, list, watch, create, update, delete]
  - apiGroups: [resource.k8s.io]
    resources: [resourceclaims]
    verbs: [get]
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: dra-example-driver-role-binding
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: dra-example-driver-role }
subjects:
  - { kind: ServiceAccount, name: dra-example-driver-service-account, namespace: dra-tutorial }
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: dra-driver-high-priority
value: 1000000
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: dra-example-driver-kubeletplugin
  namespace: dra-tutorial
spec:
  selector:
    matchLabels: { app.kubernetes.io/name: dra-example-driver }
  template:
    metadata:
      labels: { app.kubernetes.io/name: dra-example-driver }
    spec:
      serviceAccountName: dra-example-driver-service-account
      priorityClassName: dra-driver-high-priority
      containers:
        - name: plugin
          image: registry.k8s.io/dra-example-driver/dra-example-driver:v0.2.0
          command: [dra-example-kubeletplugin]
          securityContext: { privileged: true }
          env:
            - { name: NUM_DEVICES, value: "2" }
            - { name: NODE_NAME, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }
            - { name: CDI_ROOT, value: /var/run/cdi }
          volumeMounts:
            # The kubelet finds drivers in this folder.
            - { name: registry, mountPath: /var/lib/kubelet/plugins_registry }
            - { name: plugins, mountPath: /var/lib/kubelet/plugins }
            - { name: cdi, mountPath: /var/run/cdi }
      volumes:
        - { name: registry, hostPath: { path: /var/lib/kubelet/plugins_registry } }
        - { name: plugins, hostPath: { path: /var/lib/kubelet/plugins } }
        - { name: cdi, hostPath: { path: /var/run/cdi } }
