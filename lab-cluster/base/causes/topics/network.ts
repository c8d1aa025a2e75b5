// The causes that concern Services, DNS and NetworkPolicies.
import type { CauseEntries } from '../entry.ts';

export const networkCauses = {
  'address-lost': {
    meaning: 'A change takes away the external address or a node port of a Service.',
    in: { change: true },
  },
  'backends-mixed': {
    meaning: 'After a change, a Service selects the pods of several workloads.',
    in: { change: true },
  },
  'call-fails': { meaning: 'A call to another program fails.', in: { why: true } },
  'changed-service': {
    meaning: 'An upgrade changes the port or selector of a Service before its pods.',
    in: { test: true },
  },
  'closed-port': {
    meaning: 'One of the further ports of a Service reaches no pod, for any reason.',
    in: { test: true },
  },
  'dead-endpoints': { meaning: 'A Service sends requests to pods that are not ready.', in: { test: true } },
  'dns-down': {
    meaning: 'A DNS query gets no answer, or none for a Service that exists.',
    in: { request: true },
    origin: 'cluster',
  },
  'egress-blocks-dns': {
    meaning: 'A NetworkPolicy limits egress, and no rule allows DNS.',
    in: { check: true, request: 'dns-blocked' },
    title: 'The policy blocks DNS.',
    futureTitle: 'The policy will block DNS.',
    observedAs: 'call-fails',
  },
  'internal-address': {
    meaning: 'A client outside the cluster uses an address that works only inside.',
    in: { request: true },
  },
  'local-policy': {
    meaning: 'A Service keeps its traffic on a node that has none of its pods.',
    in: { request: true },
  },
  'localhost-for-service': {
    meaning: 'An address says localhost, but the server runs in another pod.',
    in: { check: true, request: 'localhost' },
    title: 'localhost is the pod itself.',
  },
  'lookup-of-short-name': {
    meaning: 'A loop waits for an nslookup that fails in BusyBox although the Service exists.',
    in: { check: true },
    title: 'The lookup never succeeds.',
    futureTitle: 'The lookup will never succeed.',
    observedAs: 'call-fails',
  },
  'loopback-only': {
    meaning: 'A Service sends to a program that listens only on the loopback address.',
    in: { check: true, request: true },
    title: 'The server listens only locally.',
    observedAs: 'port-closed',
  },
  'lost-dns': {
    meaning: 'Pods fail while a pod of CoreDNS is on a dead node.',
    in: { remark: true },
    origin: 'cluster',
  },
  'missing-port-name': {
    meaning: 'The targetPort of a Service is a name that no container port has.',
    in: { check: true, request: true },
    title: 'No port has this name.',
  },
  'missing-service': {
    meaning: 'A route or an address names a Service that does not exist.',
    in: { check: true, request: true },
    title: 'No Service has this name.',
  },
  'missing-service-port': {
    meaning: 'A route or an address names a port that the Service does not have.',
    in: { check: true, request: true },
    title: 'The Service lacks this port.',
  },
  'network-down': { meaning: 'A packet is lost between machines.', in: { request: true }, origin: 'cluster' },
  'no-entrance': {
    meaning: 'No node port, load balancer or route leads to the address that a client has called.',
    in: { request: true },
  },
  'no-load-balancer': {
    meaning: 'A Service of type LoadBalancer has no external address.',
    in: { why: true, request: true },
    origin: 'cluster',
  },
  'no-pods': {
    meaning: 'A Service has no endpoints, because no running pod matches its selector.',
    in: { why: true, request: true },
  },
  'no-requests': { meaning: 'A workload has no Service for clients, so it gets no requests.', in: { test: true } },
  'no-such-name': { meaning: 'A host name does not resolve.', in: { request: true } },
  'node-port-out-of-range': {
    meaning: 'A nodePort is outside the range that clusters allow by default.',
    in: { check: true },
    title: 'The node port is out of range.',
  },
  'node-resolver': {
    meaning: 'A pod uses the resolver of its node, and calls a Service by name.',
    in: { check: true, request: 'other-resolver' },
    title: 'The pod cannot resolve Services.',
    observedAs: 'call-fails',
  },
  'other-namespace': { meaning: 'A client looks for a Service in the wrong namespace.', in: { request: true } },
  'outside-host': {
    meaning: 'A client calls a host or port that the simulated internet does not have.',
    in: { request: true },
    origin: 'gap',
  },
  'peers-wait-for-each-other': {
    meaning: 'The pods of a StatefulSet need a quorum to become ready, and cannot find each other before that.',
    in: { check: true },
    title: 'The pods wait for each other.',
    futureTitle: 'The pods will wait for each other.',
  },
  'ping-to-service': { meaning: 'A client pings a Service, which forwards only its ports.', in: { request: true } },
  'policy-blocks-call': {
    meaning: 'NetworkPolicies block a connection that a workload or an Ingress needs.',
    in: { check: true },
    title: 'The policy drops this call.',
    futureTitle: 'The policy will drop this call.',
  },
  'policy-drops-request': {
    meaning: 'A NetworkPolicy has dropped a connection. That may be its job.',
    in: { why: true, request: 'policy-drop' },
  },
  'policy-has-service-port': {
    meaning: 'A NetworkPolicy names the port of a Service instead of that of its pods.',
    in: { check: true },
    title: 'The policy has the wrong port.',
  },
  'policy-misses-peer': {
    meaning: 'A NetworkPolicy rule does not select the namespace of the intended pods.',
    in: { check: true },
    title: 'The policy’s peer is wrong.',
  },
  'policy-not-enforced': {
    meaning: 'The network plugin of the running cluster ignores NetworkPolicies.',
    in: { check: true },
    origin: 'cluster',
    title: 'The policy is not enforced.',
  },
  'policy-opens-other-port': {
    meaning: 'A NetworkPolicy opens a port that its pods do not have, and leaves those of their Service closed.',
    in: { check: true },
    title: 'The policy opens another port.',
  },
  'port-moved': {
    meaning: 'A change moves the port of a workload, so its old and new pods listen on different ones.',
    in: { change: true },
  },
  'port-not-declared': {
    meaning: 'A Service sends to a port other than those that its pods declare.',
    in: { check: true, test: 'undeclared-port' },
    title: 'No container declares this port.',
  },
  'port-not-listening': {
    meaning: 'A Service or a client sends to a port on which the program of the pod does not listen.',
    in: { check: true, why: 'port-closed', request: 'port-closed' },
    title: 'Nothing listens on this port.',
    futureTitle: 'Nothing will listen on this port.',
  },
  'port-renamed': {
    meaning: 'A change gives a Service a targetPort that its running pods do not have.',
    in: { change: true },
  },
  'port-taken': {
    meaning: 'Two containers of a pod listen on one port, or two Services ask for one node port.',
    in: { check: true, why: true },
    title: 'The port is taken.',
  },
  'request-lost': { meaning: 'A request got no answer.', in: { why: true } },
  'request-refused': { meaning: 'The connection of a request was refused.', in: { why: true } },
  'selector-changed': {
    meaning: 'The new selector of a Service matches none of the running pods.',
    in: { change: true },
  },
  'selector-matches-nothing': {
    meaning: 'A selector matches no pod.',
    in: { check: true, request: 'selector-mismatch' },
    title: 'The selector matches no pod.',
  },
  'selector-too-broad': {
    meaning: 'A Service also selects pods that do not serve its port, or another database.',
    in: { check: true },
    title: 'The selector matches too much.',
  },
  'service-variable-clash': {
    meaning: 'A variable that Kubernetes sets for a Service replaces a setting of the program.',
    in: { check: true },
    title: 'A Service overrides this variable.',
  },
  'service-without-selector': {
    meaning: 'A Service has neither a selector nor endpoints.',
    in: { check: true, request: 'no-selector' },
    title: 'The Service has no selector.',
  },
  'source-range': { meaning: 'The client’s address is not in loadBalancerSourceRanges.', in: { request: true } },
  'stale-rules': {
    meaning: 'The rules of a node or a proxy do not have the current endpoints of a Service.',
    in: { request: true },
    origin: 'cluster',
  },
  'stateful-set-service': {
    meaning: 'The Service that gives the pods of a StatefulSet their DNS names is missing or does not fit.',
    in: { check: true },
    title: 'The pods lack their DNS names.',
  },
  'traffic-denied': {
    meaning: 'After a change, NetworkPolicies deny traffic that they allowed before.',
    in: { change: true },
  },
  'wrong-protocol': {
    meaning: 'The two ends of a connection, such as a Service and its pods, use a port with different protocols.',
    in: { check: true, request: true },
    title: 'The protocols differ.',
  },
} as const satisfies CauseEntries;
