// Records what a learner does that leaves no object behind: requests, packets and the output of commands.
import type { Cluster } from '../lab/cluster-types.ts';
import type { PacketWalk } from '../view/picture-types.ts';

type Done =
  /** `resource`: a plural, or `pods/log`. */
  | { readonly type: 'request'; readonly verb: string; readonly resource: string; readonly name: string; readonly code: number }
  | { readonly type: 'packet'; readonly outcome: PacketWalk['outcome']; readonly verdict: string }
  | { readonly type: 'output'; readonly text: string };

/** `eventCount`: its place in the cluster's history. */
export type Deed = Done & { readonly eventCount: number };

/** Calls `record` with each request and packet that comes from the user's computer. The returned function ends that. */
export function recordDeeds(cluster: Cluster, record: (deed: Deed) => void): () => void {
  const { machines, packets } = cluster.parts;
  packets.recorder = ({ outcome, verdict }) => record({ type: 'packet', outcome, verdict, eventCount: cluster.eventCount });
  const endAudit = cluster.onAudit(({ sourceIPs: [source], user, verb, objectRef, responseStatus }) => {
    // A load balancer hides the source. The components behind it have names that begin with `system:`.
    const isBalanced = source === machines.loadBalancer?.address && user?.username?.startsWith('system:') === false;
    if (objectRef === undefined || responseStatus === undefined || (source !== machines.laptop.address && !isBalanced)) return;
    const resource = objectRef.subresource === undefined ? objectRef.resource : `${objectRef.resource}/${objectRef.subresource}`;
    record({ type: 'request', verb, resource, name: objectRef.name ?? '', code: responseStatus.code ?? 0, eventCount: cluster.eventCount });
  });
  return () => {
    delete packets.recorder;
    endAudit();
  };
}
