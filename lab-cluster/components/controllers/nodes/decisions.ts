// The decisions about nodes: their address ranges, their health, their taints, and the pods that a taint evicts.
import type { Taint } from '../../../api/core/node/types.ts';
import { shortTaint } from '../../../api/core/node/taint-text.ts';
import { decisionType, defineDecision } from '../../../base/sim/decision.ts';
import { counted, listed } from '../../../base/text/phrases.ts';

export const podRangeReleased = decisionType<string>('node-range.release', 'unchanged', (node) => ({
  saw: `node ${node} is gone`,
  decided: 'release its range',
}));

export const podRangeLacking = decisionType<string>('node-range.none', 'failed', (node) => ({
  saw: `node ${node} has no range`,
}));

export const podRangeAssigned = decisionType<{ node: string; cidr: string }>(
  'node-range.assign',
  'acted',
  ({ node, cidr }) => ({
    saw: `node ${node} has no range`,
    decided: `assign ${cidr}, the first free range`,
    wrote: `nodes/${node}`,
  }),
);

export const cacheTimeSet = decisionType<{ node: string; nodes: number; seconds: string }>(
  'node-ttl.set',
  'acted',
  ({ node, nodes, seconds }) => ({
    saw: counted(nodes, 'node'),
    decided: `let its kubelet cache objects for ${seconds} s`,
    wrote: `nodes/${node}`,
  }),
);

export const markedUnreachable = decisionType<{ node: string; seconds: number; pods: number }>(
  'node.unreachable',
  'acted',
  ({ node, seconds, pods }) => ({
    did: `marked ${node} as unreachable`,
    because: `its kubelet sent no heartbeat for ${seconds} s`,
    saw: `no heartbeat from ${node} for ${seconds} s`,
    decided: 'set its conditions to Unknown',
    arrow: `mark ${node} as unreachable`,
    wrote: `status of ${node}; ${counted(pods, 'pod')} marked not ready`,
    note: 'Its pods count as not ready, although their containers may still run.',
  }),
);

export interface NodeHealth {
  readonly node: string;
  /** The status of its condition Ready. */
  readonly ready: string | undefined;
  readonly markedPods: number;
}

function sawHealth({ node, ready = 'unknown yet', markedPods }: NodeHealth): string {
  return `node ${node}, Ready is ${ready}${markedPods > 0 ? `, ${counted(markedPods, 'pod')} marked not ready` : ''}`;
}

export const taintsCurrent = decisionType<NodeHealth>('node.taints-current', 'unchanged', (health) => ({
  saw: sawHealth(health),
  decided: 'its taints are up to date',
}));

export const taintsPostponed = decisionType<NodeHealth>('node.taints-later', 'waits', (health) => ({
  saw: sawHealth(health),
  decided: 'update the NoExecute taints at the next check',
}));

export const taintsThrottled = decisionType<NodeHealth>('node.taints-throttled', 'waits', (health) => ({
  saw: sawHealth(health),
  decided: 'wait, because another node of its zone has just got the taint',
}));

const STATES: Readonly<Record<string, string>> = {
  'node.kubernetes.io/unschedulable': 'is cordoned',
  'node.kubernetes.io/unreachable': 'is unreachable',
  'node.kubernetes.io/not-ready': 'is not ready',
  'node.kubernetes.io/network-unavailable': 'has no network',
  'node.kubernetes.io/disk-pressure': 'is low on disk space',
  'node.kubernetes.io/memory-pressure': 'is low on memory',
  'node.kubernetes.io/pid-pressure': 'is low on process IDs',
};

export function taintList(taints: readonly Taint[]): string {
  return listed([...new Set(taints.map(shortTaint))]);
}

export const taintsChanged = decisionType<NodeHealth & { added: readonly Taint[]; removed: readonly Taint[] }>(
  'node.taint',
  'acted',
  (facts) => {
    const { node, added, removed } = facts;
    const common = { saw: sawHealth(facts), wrote: `taints of ${node}` };
    if (added.length === 0)
      return {
        ...common,
        did: `removed the ${removed.length === 1 ? 'taint' : 'taints'} ${taintList(removed)} from ${node}`,
        decided: `remove ${taintList(removed)}`,
      };
    return {
      ...common,
      did: `tainted ${node}`,
      because: `it ${listed([...new Set(added.map(({ key }) => STATES[key] ?? 'has a problem'))])}`,
      decided: `taint it with ${taintList(added)}`,
    };
  },
);

interface TaintVerdict {
  readonly pod: string;
  readonly node: string;
  /** The NoExecute taints that decide. */
  readonly taints: readonly Taint[];
  readonly seconds: number | 'forever';
  readonly isEvicted: boolean;
}

export const taintJudged = defineDecision<TaintVerdict>({
  name: 'taint-eviction.judge',
  outcome: ({ isEvicted, seconds }) => (isEvicted ? 'acted' : seconds === 'forever' ? 'unchanged' : 'waits'),
  words({ pod, node, taints, seconds, isEvicted }) {
    if (taints.length === 0) return { saw: `pod ${pod} on a node without NoExecute taints`, decided: 'keep it' };
    const saw = `pod ${pod} on ${node}, tainted ${taintList(taints)}`;
    if (!isEvicted)
      return {
        saw,
        decided:
          seconds === 'forever'
            ? 'keep it, because it tolerates the taint'
            : `wait, because it tolerates the taint for ${seconds} s`,
      };
    const because =
      seconds === 0
        ? `it does not tolerate ${taintList(taints)}`
        : `it tolerates ${taintList(taints)} for only ${seconds} s`;
    return { did: `deleted ${pod}`, because, saw, decided: 'delete it', wrote: `deleted pod ${pod}` };
  },
});
