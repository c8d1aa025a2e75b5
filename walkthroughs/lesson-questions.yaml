# Questions that a lesson answers, in the words of those who ask. The search treats them like the field `asked` of an answer.
what-a-cluster-is:
  - What is Kubernetes?
  - What is a cluster?
  - Where should I start learning Kubernetes?
  - Hello world tutorial for beginners
  - Deploy my first application
  - What is kubectl?
first-pod:
  - What happens when I create a pod?
  - Create a pod from a YAML file
  - Create or run a pod
  - What is a manifest?
  - "Invalid name: a lowercase RFC 1123 subdomain or label"
  - Describe a pod and read its events
  - What happens when I run kubectl apply?
  - How is a pod deployed, scheduled and started on a node?
desired-state:
  - What is the desired state?
  - spec vs status
  - Self-healing and reconciliation
  - Delete pods by label
deployments:
  - Rolling update
  - maxSurge and maxUnavailable
  - A rollout is stuck
  - Rollout history and revisions
  - CHANGE-CAUSE in place of the record flag
  - Pause and resume a rollout
  - Roll back to a specific revision
  - Old pods keep running after an update
  - Add an annotation
scheduling:
  - What is the scheduler?
  - Add a label to a node for a nodeSelector
  - How does the scheduling of pods work?
  - How are pods assigned to nodes by the scheduler?
services:
  - Endpoints and EndpointSlices
  - Blue-green deployment
  - One Service for two Deployments
  - Create a Service
  - Find the cluster IP of a Service
  - How does traffic flow inside a cluster?
dns:
  - How does DNS work?
  - Service discovery
  - resolv.conf, nameserver and search domains of a pod
  - Test DNS with nslookup
  - An alias or CNAME for a Service
  - How do pods find each other?
pod-network:
  - How does networking work?
  - Pod CIDR and Service IP range
  - Pod IP vs cluster IP vs node IP
  - Pods communicate across different nodes
  - What is an overlay network?
  - Two containers in a pod on the same port
  - Pod to pod communication on a single node
load-balancers:
  - Preserve the source IP of the client
  - externalTrafficPolicy
  - How does a LoadBalancer Service work?
ingress:
  - HTTPS with a TLS certificate for an Ingress
  - Enable HTTPS for my application
  - Create a TLS Secret
  - Self-signed certificate for an Ingress
  - Install an Ingress controller, such as Traefik or nginx
  - Multiple hosts or subdomains in an Ingress
  - IngressClass and ingressClassName
  - ingress-nginx is retired
gateway:
  - Canary release, or split traffic between versions
  - Gateway API and HTTPRoute
autoscaling:
  - HPA
  - How does autoscaling work?
  - How does the HPA calculate the number of replicas?
  - HPA on memory and CPU
  - Target utilization percentage of an HPA
  - Scale-down delay of an HPA, stabilization window
requests-and-limits:
  - QoS classes Guaranteed, Burstable and BestEffort
  - Set or increase the memory and CPU of a pod
namespaces-and-quota:
  - ResourceQuota vs LimitRange
  - Limit the resources of a namespace
  - exceeded quota
  - Create a namespace
  - Delete a namespace
  - Default requests and limits for a namespace
  - Deploy into a specific namespace
  - "failed quota: must specify limits"
  - "Error from server (NotFound): namespaces not found"
admission:
  - What is an admission controller?
  - violates PodSecurity
  - What is a privileged container?
  - Enable an admission plugin
  - Mutating vs validating admission
network-policy:
  - Block or allow traffic between pods or namespaces
  - Ingress vs egress
  - Isolate pods with a NetworkPolicy
  - Deny egress, but allow DNS
  - NetworkPolicy has no effect
  - Allow traffic from another namespace
  - Allow only certain pods to access a database
  - Firewall between pods
  - Restrict access to a pod
node-failure:
  - What is a PodDisruptionBudget?
  - Cannot evict pod as it would violate the disruption budget
  - How long until the pods of a dead node are evicted?
  - Uncordon a node
  - Rebalance pods when a node returns or is added
stateless-components:
  - What happens when etcd or the API server is down?
  - How do the scheduler and controllers talk to the API server?
  - The scheduler or controller manager is down or unhealthy
kubelet:
  - What is a static pod?
  - Logs of the kubelet
  - Restart the kubelet
  - kubelet is not running or fails to start
  - Location of the kubelet config file
  - Increase the maximum of pods per node
  - List the containers on a node with crictl, in place of docker ps
  - SSH into a node
  - Delete a static pod
etcd:
  - Read the keys and data of etcd
  - What is resourceVersion?
quorum:
  - Why an odd number of masters or etcd members?
backup-and-restore:
  - Back up and restore a cluster
  - Backup or snapshot of etcd
high-availability:
  - High availability with multiple masters
  - How many control plane nodes do I need?
  - Add or join a second master node
  - Leader election
  - HA cluster without a single point of failure
custom-resources:
  - What is a CRD or custom resource?
  - Delete a CRD
controller:
  - What is an operator?
  - Operator vs controller
  - ownerReferences and garbage collection
  - Set an ownerReference
debugging:
  - Debug or troubleshoot a pod
  - Debug a Deployment or an application
  - Find the reason why a pod does not start
  - kubectl debug and ephemeral containers
  - Find the ports on which a pod listens
  - How long are events kept?
  - Find the exit code of a container
users-and-certificates:
  - Create or add a user
  - Give another person access to the cluster
  - Renew expired certificates
  - "x509: certificate has expired"
  - Check when certificates expire
  - Create a kubeconfig for a user
  - List users and groups
  - Authentication vs authorization
  - Revoke the access of a user
  - Approve a CertificateSigningRequest (CSR)
kubeadm:
  - Install or set up a cluster with kubeadm
  - Join a worker node
  - Add a node
  - Create a master and its workers
  - Turn swap off
  - kubeadm join command and token
  - CoreDNS is Pending
  - Add a new node to an existing cluster
  - kubeadm reset
  - kubeadm init and its pod-network-cidr
  - Install a network plugin such as Flannel
  - Install metrics-server
  - Change the flags of kube-apiserver
  - kubeadm token has expired
  - Install a specific version of kubeadm
  - Preflight error on ip_forward or bridge-nf-call-iptables
upgrades:
  - Upgrade a cluster
  - Version skew between nodes and the control plane
  - Update the Kubernetes version of a cluster or node
  - Switch to a newer Kubernetes version
helm:
  - Set or override the values of a Helm chart
  - Uninstall or roll back a Helm release
  - List Helm releases
  - Show the values of a Helm release
  - Install a specific version of a chart
  - List the versions of a chart in a Helm repo
  - Render a chart without installing it, helm template
  - Helm install into a namespace
  - Where does Helm store releases?
  - helm upgrade with reuse-values
charts:
  - Write my own Helm chart and templates
  - if condition in a Helm template
  - Quote a string or number in a Helm template
  - Install a local Helm chart
  - Environment variable from Helm values
containers:
  - Image vs container
  - What is a container?
  - Run a Docker image in a pod
security-contexts:
  - Run a container as a non-root user
  - container has runAsNonRoot and image will run as root
  - runAsUser, runAsGroup and fsGroup
  - Add or drop capabilities
  - securityContext of a pod vs container
  - Read-only root filesystem
  - Which user does a container run as?
persistent-volumes:
  - Resize, expand or increase a PV
  - Resize, expand or increase a PVC
  - Reuse a Released PV
  - Set the default StorageClass
  - local vs hostPath volume
  - Create a PV on a local disk
  - Change the reclaim policy to Retain
  - Static vs dynamic provisioning
  - storageClassName manual
real-cluster:
  - Run Kubernetes locally on my laptop
  - Create or delete a minikube or kind cluster
configmaps-and-secrets:
  - Create a ConfigMap from a file or literal
  - Use a ConfigMap in a pod or Deployment
  - Pass a database password to a pod
volumes:
  - What is an emptyDir?
  - Mount or attach a PVC to a pod or Deployment
  - Delete a PV and its PVC
  - Dynamic provisioning of volumes
probes:
  - periodSeconds and failureThreshold
  - Probe with a command or TCP, without HTTP
  - Restart an unhealthy container automatically
jobs:
  - completions and parallelism of a Job
  - Run Jobs in parallel
  - Timeout or time limit of a Job, activeDeadlineSeconds
  - Run a CronJob every minute or daily
  - History limit of a CronJob
  - Stop a Job after some time has elapsed
daemonsets:
  - Run a DaemonSet on the master node
  - Run a DaemonSet only on some nodes
  - DaemonSet creates no pods
statefulsets:
  - PVCs of a StatefulSet, volumeClaimTemplates
  - Scale down a StatefulSet
  - Order in which the pods of a StatefulSet start
rbac:
  - apiGroups, resources and verbs of a Role
  - Bind a Role to a ServiceAccount, user or group
  - Read-only access for a user
  - Create a ServiceAccount and use it in a pod
  - Token of a ServiceAccount in a pod
  - ServiceAccount with access to all namespaces
  - Set the ServiceAccount of a Deployment
fast-kubectl:
  - Add entries to /etc/hosts of a pod, hostAliases
  - Reference or documentation of all YAML fields, kubectl explain
  - Short names of resources
  - Custom columns in the output of kubectl
  - Sort the output of kubectl get pods
  - Create a context
  - List the API versions and resource types
sidecars:
  - Share files from an init container with the main container
  - Job does not complete because of a sidecar
  - Order of multiple init containers
priorities:
  - PriorityClass and preemption
kustomize:
  - Patch with Kustomize
  - Set the image tag with Kustomize
  - Kustomize base and overlays
images:
  - Build and push an image to a registry
  - no basic auth credentials
  - Create a docker-registry Secret
yaml:
  - Multiple objects, such as a Service and a Deployment, in the same YAML file
  - Three dashes, or a pipe, in YAML
  - Multiline string in YAML
  - What are apiVersion, kind, metadata and spec?
  - "YAML syntax: dashes, lists and indentation"
  - What is an object?
  - Quotes around values in YAML
files-in-pods:
  - Mount multiple Secrets or ConfigMaps into the same directory
  - Mount only one key of a Secret
  - Immutable ConfigMap
  - Read the labels of a pod from inside it
affinity:
  - Required vs preferred affinity
  - Spread pods across zones
  - Put two pods on the same node
  - Dedicate or reserve a node for certain pods
  - Add a NoSchedule taint to a node
coredns:
  - Add custom DNS records or entries to CoreDNS or kube-dns
  - Use a custom or upstream DNS server
  - CoreDNS crashes with CrashLoopBackOff
  - Restart CoreDNS
graceful-shutdown:
  - terminationGracePeriodSeconds
  - preStop hook before a pod is terminated
  - SIGTERM and SIGKILL when a pod is deleted
  - Zero downtime
  - Requests fail during a rolling update
  - Shut down a pod gracefully
  - Which signal does a pod get? SIGTERM
