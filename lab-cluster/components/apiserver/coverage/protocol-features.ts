// Features of the API server's protocol, each with the test that checks it, for the table of coverage.

export interface ProtocolFeature {
  readonly name: string;
  /** What is left out. Undefined if the feature is faithful. */
  readonly simplified?: string;
  /** The file of the test. */
  readonly test: string;
}

const here = 'lab-cluster/components/apiserver';

export const PROTOCOL_FEATURES: readonly ProtocolFeature[] = [
  {
    name: 'Defaults, validation and error messages, word for word',
    test: 'lab-cluster/components/apiserver/recorded-writes.slow.test.ts',
  },
  { name: 'Warnings', test: 'lab-cluster/api/tests/warnings.test.ts' },
  { name: 'Lists in pages, resource versions, selectors', test: `${here}/rest/list.slow.test.ts` },
  { name: 'Watches: bookmarks, initial events, 410 Gone', test: `${here}/rest/watch.slow.test.ts` },
  {
    name: 'The timeout parameter: 504 in virtual time',
    simplified:
      'Requests without it time out only in webhooks, aggregated servers or etcd. Kubernetes ends all writes after 34 s, and other requests after 60 s.',
    test: `${here}/request/request-timeout.test.ts`,
  },
  {
    name: 'etcd with Raft: quorum, elections, snapshots, damaged disks',
    simplified: 'The timeouts are fixed, and a member keeps fewer log entries. See [etcd](../use/etcd.md).',
    test: 'lab-cluster/components/etcd/replica.test.ts',
  },
  {
    name: "etcd's v3 API over gRPC: keys, transactions, watches, leases, quota, alarms, defragmentation, snapshots",
    simplified:
      'There are no users or roles, and sizes are estimates. See [etcdctl](../use/etcd.md#back-up-and-restore).',
    test: 'lab-cluster/host/node/grpc/ports.slow.test.ts',
  },
  {
    name: 'Backup and restore of etcd with etcdctl and etcdutl on a control-plane node',
    simplified: 'The revision never goes back, so the components need no restart.',
    test: 'lab-cluster/cluster/wiring/etcd-folder.slow.test.ts',
  },
  {
    name: 'The size of a cluster',
    simplified:
      'The API server rejects more than 40,000 pods, and workloads that ask for more. The flag `--pod-limit` changes the number.',
    test: `${here}/write/pod-limit.test.ts`,
  },
  {
    name: 'The kubelet’s passes over a pod',
    simplified: 'A pass runs only after a change or a failure. A real kubelet also runs one each minute.',
    test: 'lab-cluster/components/node/kubelet/pod-stories.test.ts',
  },
  {
    name: 'Add-ons reach the API server through the Service `kubernetes`',
    simplified:
      'CoreDNS, MetalLB and the network plugins need that address only when they start. Other add-ons never need it, so they work without kube-proxy. Of the server’s certificate, those three check only that it has this address.',
    test: 'lab-cluster/components/network/api-service.slow.test.ts',
  },
  {
    name: 'A node’s resolv.conf',
    simplified:
      'Pods get its settings, but image pulls and the kubelet’s own lookups ignore it. If `/etc/resolv.conf` or the file of systemd-resolved is missing, pods get the installed DNS server.',
    test: 'lab-cluster/components/network/dns-failures.slow.test.ts',
  },
  {
    name: 'Members of etcd: add, remove, learners, a new leader on request',
    test: 'lab-cluster/components/etcd/member-changes.test.ts',
  },
  { name: 'Errors for invalid bodies, patches and paths, word for word', test: `${here}/rest/errors.slow.test.ts` },
  { name: 'Deletes: propagation, preconditions, finalizers, collections', test: `${here}/rest/delete.slow.test.ts` },
  { name: 'JSON, merge and strategic merge patches', test: `${here}/patch/strategic-merge-patch.slow.test.ts` },
  { name: 'Server-side apply: conflicts, force, dropped fields', test: `${here}/rest/apply.slow.test.ts` },
  { name: 'Owners of fields (managedFields)', test: `${here}/fields/recorded-owners.slow.test.ts` },
  { name: 'Kinds served in two versions', test: `${here}/rest/versions.test.ts` },
  { name: 'Discovery, plain and aggregated', test: `${here}/discovery/discovery.test.ts` },
  {
    name: 'Aggregated API servers: availability, proxying, stale discovery',
    test: `${here}/aggregation/aggregation.slow.test.ts`,
    simplified:
      'Only servers on your computer get the client certificate. No upgrades of the protocol; OpenAPI version 2 omits their schemas.',
  },
  {
    name: 'OpenAPI v3 and v2',
    simplified:
      'The deprecated watch paths and the paths below proxy are left out, and parameters are described briefly.',
    test: `${here}/openapi/openapi.slow.test.ts`,
  },
  { name: 'JSON, YAML, Table and metadata answers', test: `${here}/encoding/negotiation.test.ts` },
  {
    name: 'Protobuf bodies, answers and watches',
    simplified: 'Answers are protobuf only if the client accepts them in no other format.',
    test: `${here}/protobuf/encode-frame.test.ts`,
  },
  {
    name: 'Custom resources: versions, status, scale, tables, selectable fields, discovery, deletion',
    simplified:
      'A create does not wait two seconds after its definition was established. Where a real server panics or answers 500 by accident, ' +
      'this one answers properly: 415 for a body in protobuf, 406 for a single object as a list, and an apply to /scale succeeds.',
    test: `${here}/custom/custom-resources.test.ts`,
  },
  {
    name: 'Tokens of service accounts (RS256), published keys',
    simplified: 'The kubelet does not renew the token in a volume.',
    test: `${here}/authn/authentication.test.ts`,
  },
  { name: 'Bootstrap tokens of joining machines', test: `${here}/authn/bootstrap-token.test.ts` },
  { name: 'Client certificates, impersonation, anonymous users', test: `${here}/authn/authentication.test.ts` },
  { name: 'RBAC: escalation checks, aggregation, bootstrap policy', test: `${here}/authz/rbac.test.ts` },
  {
    name: 'Node authoriser',
    simplified: 'Kubelets may not read Secrets that only a PersistentVolume names.',
    test: `${here}/authz/node.test.ts`,
  },
  {
    name: 'Audit log (audit.k8s.io/v1), RequestResponse of every request',
    simplified: 'Contents of Secrets and tokens read REDACTED. Events do not say how long each layer took.',
    test: `${here}/audit/audit-redaction.slow.test.ts`,
  },
  {
    name: 'The time of day in all objects',
    simplified:
      'Above ×1 the clocks run ahead of the computer, and are never set back. Ages in `kubectl get` stay correct, because the server ' +
      'computes them. Ages that a client computes, as `kubectl describe` does, then read `<invalid>`.',
    test: 'lab-cluster/host/lab-host.slow.test.ts',
  },
  {
    name: 'HTTP/1.1 and HTTP/2 over TLS, gzip, watches with back-pressure',
    test: 'lab-cluster/host/node/https/https.slow.test.ts',
  },
  {
    name: 'Limits against slow, many and malformed clients',
    test: 'lab-cluster/host/node/https/hardening.slow.test.ts',
  },
];
