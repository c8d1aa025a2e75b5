// The decisions of the scheduler. The span's detail has their full input, from which explain.ts repeats them node by
// node.
import { listed } from '../../base/text/phrases.ts';
import { decisionType } from '../../base/sim/decision.ts';
import type { NamedObject } from '../client/pass-decisions.ts';

interface Attempt {
  readonly pod: string;
  readonly feasible: number;
  readonly evaluated: number;
}

function sawNodes({ pod, feasible, evaluated }: Attempt): string {
  const several = feasible === evaluated ? `All ${evaluated} nodes` : `${feasible} of ${evaluated} nodes`;
  const single = feasible === 1 ? 'The only node' : 'No node';
  return `${pod} has no node. ${evaluated <= 1 ? single : several} can take it`;
}

/** Explains in a sentence why the node was chosen. */
export function choiceMessage(chosen: string, feasible: number, ties: number): string {
  if (feasible === 1) return `${chosen} is the only node that can take the pod`;
  if (ties > 1) return `${ties} nodes tie for the highest score; ${chosen} was picked at random`;
  return `${chosen} has the highest score of ${feasible} nodes`;
}

/** The same reason as a phrase that follows the name of the node. */
function choiceReason(feasible: number, ties: number): string {
  if (feasible === 1) return 'the only node that can take it';
  return ties > 1 ? `picked at random from ${ties} equally good nodes` : `the best of ${feasible} nodes`;
}

export const podPlaced = decisionType<Attempt & { node: string; nodeUid: string | undefined; ties: number }>(
  'scheduler.place',
  'acted',
  (facts) => {
    const { pod, node, feasible, ties } = facts;
    return {
      did: `put ${pod} on ${node}, ${choiceReason(feasible, ties)}`,
      saw: sawNodes(facts),
      decided: choiceMessage(node, feasible, ties),
      wrote: `a Binding, which assigns ${pod} to ${node}`,
    };
  },
);

/** `message` is that of the event FailedScheduling. */
export const foundNoNode = decisionType<Attempt & { message: string }>('scheduler.no-node', 'waits', (facts) => ({
  did: `found no node for ${facts.pod}: ${facts.message}`,
  saw: sawNodes(facts),
  decided: 'No node can take the pod: it waits until the cluster changes',
  wrote: facts.message,
}));

interface Preemption extends Attempt {
  readonly node: string;
  readonly nodeUid: string | undefined;
  readonly priority: number;
  readonly priorityClass: string | undefined;
  /** The most important one is first. */
  readonly victims: readonly (NamedObject & { readonly priority: number })[];
  /** How many of them a PodDisruptionBudget protects. */
  readonly violations: number;
  readonly message: string;
}

export const podsPreempted = decisionType<Preemption>('scheduler.preempt', 'acted', (facts) => {
  const { pod, node, priority, victims } = facts;
  const names = listed(victims.map(({ name }) => name));
  return {
    did: `preempted ${names} on ${node} for ${pod}`,
    because: `priority ${priority} is higher than ${victims[0]?.priority}`,
    saw: sawNodes(facts),
    decided: `No node has room. On ${node}, the pod can replace pods of lower priority: ${names}`,
    wrote: facts.message,
  };
});

export const schedulingFailed = decisionType<{ pod: string; message: string }>(
  'scheduler.error',
  'failed',
  ({ pod, message }) => ({
    did: `failed to schedule ${pod}`,
    saw: message,
    decided: 'Try again after a pause',
  }),
);

/** The fact is kube-scheduler's own message. */
export const configurationRejected = decisionType<string>('scheduler.configuration', 'failed', (message) => ({
  saw: message,
  decided: 'end, and start again in 10 s',
}));
