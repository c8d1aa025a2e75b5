// Writes the message that explains why no node fits a pod, in the words of a real scheduler.
// Models pkg/scheduler/framework/types.go FitError and the results of the PostFilter plugins.
import type { Decision } from './cycle.ts';
import type { Preemption } from './preemption.ts';

/** What the plugin DynamicResources says about every pod without resource claims. */
const NO_CLAIMS = 'no new claims to deallocate';

/** For example `0/3 nodes are available: 3 Insufficient cpu. no new claims to deallocate, preemption: …` */
export function fitMessage({ reasons, epilogue }: Decision, nodeCount: number, preemption: Preemption | undefined): string {
  if (nodeCount === 0) return 'no nodes available to schedule pods';
  const why = unavailable(nodeCount, reasons);
  if (epilogue !== undefined) return `${why} ${epilogue}`;
  switch (preemption?.type) {
    case 'off':
      return `${why} ${NO_CLAIMS}`;
    case 'ineligible':
      return `${why} ${NO_CLAIMS}, preemption: ${preemption.why}`;
    case 'hopeless':
      return `${why} ${NO_CLAIMS}, preemption: ${unavailable(nodeCount, preemption.reasons)}`;
    default:
      return why;
  }
}

function unavailable(nodeCount: number, reasons: ReadonlyMap<string, number>): string {
  const texts = [...reasons].map(([reason, count]) => (count === 0 ? reason : `${count} ${reason}`)).sort();
  return `0/${nodeCount} nodes are available: ${texts.join(', ')}.`;
}
