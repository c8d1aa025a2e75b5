// Records what a learner does that leaves no object behind: requests, packets, their answers and the output of
// commands.
import type { Answer, Cluster } from '../../cluster/cluster-types.ts';
import type { PacketWalk } from '../../components/network/packet-walk-types.ts';

type Done =
  /** `resource`: a plural, or `pods/log`. `body`: the sent object, as JSON. */
  | {
      readonly type: 'request';
      readonly verb: string;
      readonly resource: string;
      readonly name: string;
      readonly code: number;
      readonly body?: string;
    }
  | { readonly type: 'packet'; readonly outcome: PacketWalk['outcome']; readonly verdict: string }
  | ({ readonly type: 'answer' } & Answer)
  | { readonly type: 'output'; readonly text: string };

/** `eventCount`: its place in the cluster's history. */
export type Interaction = Done & { readonly eventCount: number };

/** Older interactions of a task are forgotten. */
const MAX_INTERACTIONS = 2_000;
/** Of output, of answers and of sent objects, each. */
const MAX_TEXT = 64 * 1024;
const MAX_BODY = 4096;

/**
 * The interactions after one more. Text that continues the last interaction joins it, so that a long output displaces
 * no requests.
 */
export function withInteraction(
  interactions: readonly Interaction[],
  interaction: Interaction,
): readonly Interaction[] {
  const last = interactions.at(-1);
  const isJoined =
    'text' in interaction && last !== undefined && 'text' in last && headOf(last) === headOf(interaction);
  const text = 'text' in interaction ? (isJoined ? last.text : '') + interaction.text.replaceAll('\r\n', '\n') : '';
  const kept = interactions.slice(-MAX_INTERACTIONS, isJoined ? -1 : undefined);
  let length = 0;
  const tooOld = kept.findLastIndex(
    (each) => each.type === interaction.type && lengthOf(each) > 0 && (length += lengthOf(each)) > MAX_TEXT,
  );
  const isOld = (each: Interaction, index: number): boolean =>
    index <= tooOld && each.type === interaction.type && lengthOf(each) > 0;
  const withoutText = (each: Interaction): Interaction | undefined =>
    each.type === 'request' ? { ...each, body: '' } : undefined;
  const newer =
    tooOld < 0
      ? kept
      : kept.map((each, index) => (isOld(each, index) ? withoutText(each) : each)).filter((each) => each !== undefined);
  if (interaction.type === 'request')
    return [...newer, { ...interaction, body: interaction.body?.slice(0, MAX_BODY) ?? '' }];
  return [...newer, 'text' in interaction ? { ...interaction, text: text.slice(-MAX_TEXT) } : interaction];
}

function headOf(interaction: Interaction): string {
  return JSON.stringify({ ...interaction, text: '' });
}

/** In characters. */
export function lengthOf(interaction: Interaction): number {
  if (interaction.type === 'request') return interaction.body?.length ?? 0;
  return interaction.type === 'packet'
    ? 0
    : interaction.text.length + (interaction.type === 'answer' ? interaction.command.length : 0);
}

/** Calls `record` with each request, packet and answer of the user's computer. The returned function ends that. */
export function recordInteractions(cluster: Cluster, record: (interaction: Interaction) => void): () => void {
  const { machines, packets, answers } = cluster.parts;
  packets.recorder = ({ outcome, verdict }) =>
    record({ type: 'packet', outcome, verdict, eventCount: cluster.eventCount });
  answers.recorder = (answer) => record({ type: 'answer', ...answer, eventCount: cluster.eventCount });
  const endAudit = cluster.onAudit(({ sourceIPs: [source], user, verb, objectRef, responseStatus, requestObject }) => {
    // A load balancer hides the source. The components behind it have names that begin with `system:`.
    const isBalanced = source === machines.loadBalancer?.address && user?.username?.startsWith('system:') === false;
    if (objectRef === undefined || responseStatus === undefined || (source !== machines.laptop.address && !isBalanced))
      return;
    const resource =
      objectRef.subresource === undefined ? objectRef.resource : `${objectRef.resource}/${objectRef.subresource}`;
    const request = { verb, resource, name: objectRef.name ?? '', code: responseStatus.code ?? 0 };
    const body = JSON.stringify(requestObject) ?? '';
    record({ type: 'request', ...request, body, eventCount: cluster.eventCount });
  });
  return () => {
    delete packets.recorder;
    delete answers.recorder;
    endAudit();
  };
}
