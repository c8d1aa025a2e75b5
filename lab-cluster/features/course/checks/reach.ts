// `reach`: a connection to a Service or pod would be answered. The packet is computed, and leaves no trace in the
// cluster.
import type { Pod } from '../../../api/core/pod/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { clusterNetwork } from '../../../cluster/wiring/cluster-network.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { planOrder } from '../../../cluster/observe/outside-ports.ts';
import { routePacket } from '../../../components/network/walk.ts';
import { createRng } from '../../../base/sim/rng.ts';
import type { PacketOrder } from '../../../components/network/packet-walk-types.ts';
import { defineCheck, type Verdict } from '../check.ts';
import { absenceOf } from '../misses/absence.ts';
import { verdictOf } from '../misses/shown.ts';
import { readSelection, type Selection, selected, selectionText } from '../selection.ts';
import { faultyReply } from '../../../cluster/inputs/faulty-reply.ts';

export interface ReachCheck {
  readonly target: Selection;
  readonly port: number | undefined;
  readonly from: Selection | undefined;
}

/** A Service chooses its pod at random, so one answer says little. */
const TRIES = 6;

export const reach = defineCheck<ReachCheck>({
  key: 'reach',
  read: (reader) => ({
    target: readSelection(reader, 'reach', ['services', 'pods']),
    port: reader.number('port', 1, 65_535),
    from: reader.group('from', (inner) => readSelection(inner, 'object', ['pods', 'nodes'])),
  }),
  test(check, { cluster }): Verdict {
    const { target, port, from } = check;
    const absent = [target, from].find((each) => each !== undefined && keyIn(cluster, each) === undefined);
    if (absent !== undefined) return { holds: false, ...absenceOf(cluster, absent) };
    const order = orderOf(cluster, check);
    const way =
      `connection from ${from ? selectionText(from) : 'the internet'} to ${target.kind} ${target.name || target.labels}`.trim();
    const about = `a ${way}${port === undefined ? '' : `, port ${port}`}`;
    const failed = { about, suspect: `${target.plural}/${order.toPod ?? order.service}` };
    const planned = planOrder(cluster.parts, order);
    if (!planned.ok) return verdictOf(false, planned.walk.verdict, 'an answer', failed);
    const rng = createRng(1, 'reach');
    for (let tries = 0; tries < TRIES; tries++) {
      const { walk, delivery } = routePacket(clusterNetwork(cluster.parts), planned.request, rng);
      const faulty = faultyReply(delivery);
      const { outcome, verdict } = faulty ? { ...faulty, outcome: faulty.failure } : walk;
      if (outcome !== 'answered')
        return verdictOf(false, `A connection to ${target.kind} ${nameIn(order)} fails. ${verdict}`, 'an answer', {
          ...failed,
          actual: outcome,
        });
    }
    return verdictOf(true, `A ${way} is answered.`, 'no answer', { about, actual: 'an answer' });
  },
});

/** For a check whose ends exist. */
export function orderOf(cluster: Cluster, { target, port, from }: ReachCheck): PacketOrder {
  return {
    [target.plural === 'pods' ? 'toPod' : 'service']: keyIn(cluster, target) ?? '',
    ...(from !== undefined && { [from.plural === 'pods' ? 'fromPod' : 'fromNode']: keyIn(cluster, from) ?? '' }),
    ...(port !== undefined && { port }),
  };
}

function nameIn({ service, toPod }: PacketOrder): string {
  return (service ?? toPod)?.split('/')[1] ?? '';
}

/** Of several pods, one that runs and stays. */
function keyIn(cluster: Cluster, selection: Selection): string | undefined {
  const all = selected(cluster, selection).filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  const found = all.find((object) => (object as Partial<Pod>).status?.phase === 'Running') ?? all[0];
  return found && keyOf(found);
}
