// The help texts of the commands that act on a running cluster.

const CLUSTER_FLAGS = `  --kubeconfig FILE  the kubeconfig of the cluster (default: the files of KUBECONFIG, or ~/.kube/config)
  --context NAME     context in the kubeconfig (default: the current one)`;

const WHY_USAGE = `kubelab why [KIND/NAME] [--format text|json] [--picture FILE] [--namespace NAME] [--kubeconfig FILE] [--context NAME]

Says in one sentence why an object is not as you want it, then the facts behind it and what you can do. Without an object, it
lists the root causes of what is broken in the cluster or in one namespace, worst first. The cluster must run on this
computer: start it with "kubelab serve". The command only reads. For manifests without a cluster, use "kubelab run FILE".

  KIND/NAME          for example pod/web, deploy/web, service/web, pvc/data, node/node-1, namespace/shop
                     etcd says whether its members have a quorum and a leader; etcd/etcd-1 shows one member and its log
  --format FORMAT    text (default) or json
  --picture FILE     also draws the inside of a pod, a workload or a node, in SVG. With this flag, KIND/NAME can also
                     be a controller, such as controller/replicaset or controller/scheduler
  --namespace NAME   namespace of the object, also -n (default: that of the context). KIND/NAMESPACE/NAME works too.
                     Without an object, only the problems of this namespace are listed (default: all namespaces)
${CLUSTER_FLAGS}

Exits with 1 if the object or the namespace does not exist, and otherwise with 0.`;

const FLOW_USAGE = `kubelab flow [ID|list] [--all] [--format text|json] [--sequence FILE] [--picture FILE] [--step N]
  [--kubeconfig FILE] [--context NAME]

Prints what your latest action changed, and then the steps that the cluster view replays. An action is a change, a read
such as "kubectl get" or "kubectl logs", or a request to a Service or pod. The command only reads.

  list               lists the recent actions with their IDs, and what the cluster did by itself, such as autoscaling or a restart
  ID                 prints the steps of that action
  --all              unfolds the routine first steps: kubectl, the API server and etcd
  --format FORMAT    text or json (default: text)
  --sequence FILE    also draws the steps as a sequence diagram, in SVG
  --picture FILE     also draws the path of a request, or the architecture at one step of another action, in SVG
  --step N           the step that --picture draws (default: the one that decided the action)
${CLUSTER_FLAGS}

Exits with 0 if it printed the steps or the list, even if a step failed. Otherwise it exits with 1.`;

const PACKET_USAGE = `kubelab packet KIND/NAME|URL [--from SENDER] [--port N] [--host HOST] [--path PATH] [--count N] [--picture FILE]
  [--namespace NAME] [--kubeconfig FILE] [--context NAME]

Sends a request through the cluster of "kubelab serve", and follows it through every tier. Prints its steps and the cause of a
failure, then each rule that its first packet matched. An HTTP server gets a GET request, and any other server a connection.

  KIND/NAME          a Service, pod, Ingress or HTTPRoute, for example service/web or ingress/shop/door
  URL                for example http://shop.example/cart. The host of an Ingress or route needs no entry in a hosts file
  --from SENDER      pod/NAME, pod/NAMESPACE/NAME, node/NAME or outside (default: outside)
  --port N           port of the Service or pod (default: its first one)
  --host HOST        the Host header (default: that of the first rule)
  --path PATH        default: that of the first rule, or /
  --count N          sends it 1 to 10 times, and counts the connections of each pod
  --picture FILE     also draws its path, in SVG
  --namespace NAME   namespace of both ends, also -n (default: that of the context)
${CLUSTER_FLAGS}

Exits with 0 if every request got a good answer, otherwise with 1. Without --path, a Service or pod that only has no page at /
counts as good.`;

const TRAFFIC_USAGE = `kubelab traffic start|stop|list [KIND/NAME] [--rate N] [--path PATH] [--port N] [--namespace NAME]
  [--kubeconfig FILE] [--context NAME]

Sends steady requests, so that you see what a rollout or a failure does to them. The Application picture counts them on its lines.
A client outside the cluster sends them if it can reach the target. Otherwise a new Deployment beside the target does.

  start KIND/NAME    a Service, Ingress, Gateway or HTTPRoute, for example service/web. The traffic ends when it is deleted
  stop [KIND/NAME]   stops the traffic to it (default: all traffic)
  list               says which client sends what
  --rate N           requests a second, 1 to 50 (default: 10)
  --path PATH        default: / for a Service, otherwise the paths of the rules in turn
  --port N           port of the Service (default: its first TCP port)
  --namespace NAME   namespace of the target, also -n (default: that of the context)
${CLUSTER_FLAGS}

Exits with 0 if the traffic is in that state afterwards, otherwise with 1.`;

const MACHINE_USAGE = `kubelab machine NODE ACTION [--kubeconfig FILE] [--context NAME]

Changes the machine of a node in the cluster of "kubelab serve". Watch what follows with: kubectl get nodes --watch

  NODE               for example node-1 or control-plane-2; also a machine without a node, such as etcd-1 or load-balancer
  ACTION             off, on                switch it off, which ends all its containers, or on again
                     unplug, plug-in        cut its network while its containers keep running, or connect it again
                     fill-disk, free-disk   fill its disk, so that it evicts pods, or remove these files again
                     reset-kubelet          restore /var/lib/kubelet/config.yaml and start the kubelet
${CLUSTER_FLAGS}

Exits with 0 if the machine is in that state afterwards, otherwise with 1.`;

const COMPONENT_USAGE = `kubelab component NAME stop|start [--kubeconfig FILE] [--context NAME]

Ends the process of a component at once, or starts it again. A new process knows only what etcd and its machine's disk hold.

  NAME               for example kube-scheduler, kube-controller-manager, etcd-0, kubelet/node-1, containerd/node-1.
                     With several control-plane nodes: kube-apiserver/control-plane-2, etcd-1, api-load-balancer
${CLUSTER_FLAGS}

If the component runs in a container, the kubelet restarts it by itself.
Exits with 0 if the component is in that state afterwards, otherwise with 1.`;

const FAULT_USAGE = `kubelab fault ACTION [FAULT [TARGET]] [--PARAMETER VALUE…] [--kubeconfig FILE] [--context NAME]

Breaks a part of the cluster and repairs it. Each fault says beforehand what will happen, and afterwards what did.

  list [FAULT]             all faults and the active ones, or the targets and parameters of one
  forecast FAULT [TARGET]  says what would happen, and changes nothing
  apply FAULT [TARGET]     begins the fault, which gets a number. With --for 30s it repairs itself
  report [NUMBER]          says what has happened since the fault began (default: the newest; also FAULT [TARGET], or all)
  repair NUMBER            ends the fault (also FAULT [TARGET], or all; a restored backup stays with all)
  backup [NAME]            takes a backup of etcd, for the fault restore-backup
${CLUSTER_FLAGS}

Examples:
  kubelab fault forecast switch-off node-1
  kubelab fault apply cut-link node-1 --to control-plane
  kubelab fault repair all

Exits with 0 if it could do that, otherwise with 1.`;

const CONTROL_PLANE_USAGE = `kubelab control-plane add|remove [NODE] [--kubeconfig FILE] [--context NAME]

Changes the number of control-plane nodes in a cluster with the preset stacked or external. The load balancer follows.

  add                adds a node, as "kubeadm join --control-plane" does. Its member of etcd votes once it has caught up
  remove NODE        removes its member from etcd, then its machine and its Node. It also works if the machine is off
${CLUSTER_FLAGS}

Exits with 0 if the change has begun. Exits with 1 and says why if it would cost the last node or the quorum of etcd.`;

const WORKER_USAGE = `kubelab worker add|remove [NODE] [--kubeconfig FILE] [--context NAME]

Changes the number of workers, in every preset. A saved cluster keeps the change.

  add                adds a machine that joins the cluster. With the preset bare, you join it yourself with kubeadm
  remove NODE        deletes its machine with the disk, and its Node. To move its pods first, use: kubectl drain NODE
${CLUSTER_FLAGS}

Exits with 0 if the machine was added or removed, otherwise with 1.`;

export const CLUSTER_USAGE = {
  why: WHY_USAGE,
  flow: FLOW_USAGE,
  packet: PACKET_USAGE,
  traffic: TRAFFIC_USAGE,
  machine: MACHINE_USAGE,
  component: COMPONENT_USAGE,
  fault: FAULT_USAGE,
  'control-plane': CONTROL_PLANE_USAGE,
  worker: WORKER_USAGE,
} as const;
