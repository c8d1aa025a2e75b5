// Why does a node take no pods? Its kubelet is gone, a resource is exhausted, or it is cordoned.
import type { KubeNode } from '../../../api/core/node/types.ts';
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import { controllerOf } from '../../../api/shared/object/object.ts';
import { lacksNetwork } from '../../view-model/node-row.ts';
import { podsOnNode } from '../owned-pods.ts';
import { type Ask, defineQuestion, type Finding, type WhySource } from '../question.ts';
import { nodeCauses } from '../wording/node-not-ready.ts';
import { absentKubelet } from './absent-component.ts';
import { evictionBlock } from './eviction-blocked.ts';

const PRESSURES: ReadonlySet<string> = new Set(['MemoryPressure', 'DiskPressure', 'PIDPressure', 'NetworkUnavailable']);

export const nodeNotReady = defineQuestion<KubeNode>({
  kinds: ['Node'],
  cause: 'node-unavailable',
  answer(node, source, ask) {
    const { metadata, spec, status } = node;
    const { name } = metadata;
    const absent = absentKubelet(source, name);
    const conditions = status.conditions ?? [];
    const ready = conditions.find(({ type }) => type === 'Ready');
    if (absent !== undefined) {
      const isOff = source.lostMachine(name) === 'off';
      return nodeCauses.noKubelet({ isStillReady: ready?.status === 'True', absent, isOff });
    }
    if (lacksNetwork(node))
      return {
        ...nodeCauses.noNetwork({ message: ready?.message, name, hasPodCidr: Boolean(spec.podCIDR) }),
        cause: 'node-not-ready',
      };
    if (ready?.status !== 'True')
      return { ...nodeCauses.notReady({ message: ready?.message }), cause: 'node-not-ready' };
    const pressures = conditions.filter(({ type, status: value }) => value === 'True' && PRESSURES.has(type));
    if (pressures.length > 0) return nodeCauses.underPressure({ pressures });
    if (spec.unschedulable !== true) return undefined;
    return cordonedNode(name, source, ask);
  },
});

function cordonedNode(name: string, source: WhySource, ask: Ask): Finding {
  // A drain leaves the pods of DaemonSets and static pods alone.
  const left = podsOnNode(source, name).filter(
    (pod) => !isPodTerminal(pod) && !['DaemonSet', 'Node'].includes(controllerOf(pod)?.kind ?? ''),
  );
  const refused = evictionBlock(
    left.filter((pod) => source.wasEvictionRefused?.(pod)),
    source,
    ask,
  );
  if (refused !== undefined) return { ...nodeCauses.drainBlocked({ block: refused }), cause: 'eviction-blocked' };
  return { ...nodeCauses.cordoned({ name, left, block: evictionBlock(left, source, ask) }), cause: 'paused' };
}
