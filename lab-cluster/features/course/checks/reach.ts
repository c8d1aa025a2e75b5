// `reach`: a connection to a Service or pod would be answered. The packet is computed, and leaves no trace in the cluster.
import type { Pod } from '../../../api/core/pod/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { clusterNetwork } from '../../../cluster/wiring/cluster-network.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { planOrder } from '../../../cluster/observe/outside-ports.ts';
import { walkPacket } from '../../../components/network/walk.ts';
import { createRng } from '../../../base/sim/rng.ts';
import type { PacketOrder } from '../../../components/network/packet-walk-types.ts';
import { defineCheck, type Verdict } from '../check.ts';
import { noneText, readSelection, type Selection, selected } from '../selection.ts';

/** A Service chooses its pod at random, so one answer says little. */
const TRIES = 6;

export const reach = defineCheck({
  key: 'reach',
  read: (reader) => ({
    target: readSelection(reader, 'reach', ['services', 'pods']),
    port: reader.number('port', 1, 65_535),
    from: reader.group('from', (inner) => readSelection(inner, 'object', ['pods', 'nodes'])),
  }),
  test({ target, port, from }, { cluster }): Verdict {
    const [to, sender] = [keyIn(cluster, target), from && keyIn(cluster, from)];
    if (to === undefined) return { holds: false, text: noneText(target) };
    if (from !== undefined && sender === undefined) return { holds: false, text: noneText(from) };
    const order: PacketOrder = {
      [target.plural === 'pods' ? 'toPod' : 'service']: to,
      ...(sender !== undefined && { [from?.plural === 'pods' ? 'fromPod' : 'fromNode']: sender }),
      ...(port !== undefined && { port }),
    };
    const planned = planOrder(cluster.parts, order);
    if (!planned.ok) return { holds: false, text: planned.walk.verdict };
    const rng = createRng(1, 'reach');
    let text = '';
    for (let tries = 0; tries < TRIES; tries++) {
      const { outcome, verdict } = walkPacket(clusterNetwork(cluster.parts), planned.request, rng);
      if (outcome !== 'answered') return { holds: false, text: `A test request fails. ${verdict}` };
      text = verdict;
    }
    return { holds: true, text };
  },
});

/** Of several pods, one that runs and stays. */
function keyIn(cluster: Cluster, selection: Selection): string | undefined {
  const all = selected(cluster, selection).filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  const found = all.find((object) => (object as Partial<Pod>).status?.phase === 'Running') ?? all[0];
  return found && keyOf(found);
}
