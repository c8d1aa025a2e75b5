// Writes the message that explains why no node fits a pod, in the words of a real scheduler.
// Models pkg/scheduler/framework/types.go FitError and the results of the PostFilter plugins.
import type { Decision } from './cycle.ts';
import type { CycleInput } from './framework.ts';
import { deviceRemedy } from './plugins/dynamic-resources.ts';
import type { Preemption } from './preemption.ts';

/** For example `0/3 nodes are available: 3 Insufficient cpu. no new claims to deallocate, preemption: …` */
export function fitMessage(
  { reasons, epilogue, error, filters }: Decision,
  { snapshot: { size: nodeCount }, release }: CycleInput,
  preemption: Preemption | undefined,
): string {
  if (nodeCount === 0) return 'no nodes available to schedule pods';
  if (error !== undefined) return error;
  const why = unavailable(nodeCount, reasons);
  if (epilogue !== undefined) return `${why} ${epilogue}`;
  const { words } = deviceRemedy(filters);
  switch (preemption?.type) {
    case 'off':
      return `${why} ${words}`;
    case 'ineligible':
      return `${why} ${words}, preemption: ${preemption.why}`;
    case 'hopeless':
      return `${why} ${words}, preemption: ${unavailable(nodeCount, preemption.reasons)}`;
    case 'found': {
      const { nodeName, victims } = preemption.candidate;
      const found = `preemption: found a potential placement for pod on node ${nodeName}, preempting ${victims.length} victims`;
      return release?.has('PreemptionInFitMessage') === true ? `${why} ${found}` : why;
    }
    default:
      return why;
  }
}

function unavailable(nodeCount: number, reasons: ReadonlyMap<string, number>): string {
  const texts = [...reasons].map(([reason, count]) => (count === 0 ? reason : `${count} ${reason}`)).sort();
  return `0/${nodeCount} nodes are available: ${texts.join(', ')}.`;
}
