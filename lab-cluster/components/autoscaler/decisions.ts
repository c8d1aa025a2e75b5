// The decisions of the cluster autoscaler.
import { counted } from '../../base/text/phrases.ts';
import { decisionType } from '../../base/sim/decision.ts';

export const machinesOrdered = decisionType<{ machines: number; pods: number; before: number; maximum: number }>(
  'cluster-autoscaler.grow',
  'acted',
  ({ machines, pods, before, maximum }) => ({
    did: `ordered ${counted(machines, 'more machine')}`,
    because: `${counted(pods, 'pod')} ${pods === 1 ? 'fits' : 'fit'} on no node`,
    saw: `${before} of at most ${counted(maximum, 'machine')}`,
    decided: `grow the group to ${before + machines}`,
    note: 'It reacts to the requests of Pending pods, not to the load on the nodes.',
  }),
);

export const machineRemoved = decisionType<{ node: string; minutes: number }>(
  'cluster-autoscaler.shrink',
  'acted',
  ({ node, minutes }) => ({
    did: `removed ${node}`,
    because: `the cluster has not needed it for ${minutes} minutes`,
  }),
);

export const machineKept = decisionType<string>('cluster-autoscaler.keep', 'failed', (node) => ({
  did: `kept ${node}`,
  because: 'a pod did not leave',
}));
