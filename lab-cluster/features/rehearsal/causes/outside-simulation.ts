// Pods do not start for a reason that lies in the simulated cluster: its nodes, its storage or its programs.
import { type Cause, chainOf } from '../../../cluster/view/why/cause.ts';
import { needsSpecialNode } from '../../../cluster/view/why/kubernetes-messages.ts';
import { isUnschedulable, lastingStatuses } from '../run/workloads.ts';
import { defineCause } from './cause.ts';
import { shownMistake } from './evidence.ts';

/** A real cluster may have shared storage and other controllers. */
function isUnserved({ name, origin, mistake }: Cause): boolean {
  if (origin !== 'cluster') return false;
  return mistake !== undefined || name === 'access-mode-unsupported' || name === 'no-provisioner' || name === 'no-controller';
}

export const outsideSimulation = defineCause({
  name: 'outside-simulation',
  verdict: 'not-judged',
  explain(symptom, run) {
    if (symptom.type !== 'stuck' || (run.disturbance !== 'none' && run.setup.previous === undefined)) return undefined;
    const why = run.cluster.why(run.keyOf(symptom.object));
    const causes = chainOf(why?.cause);
    if (why?.isProblem === true && causes.some(isUnserved)) return { because: `the simulated cluster does not serve it: ${why.because}` };
    if (why !== undefined && causes.some(({ name }) => name === 'invented-content'))
      return { because: `it does not run here. ${why.text}` };
    // The condition has the newest reason. A repeated event can keep an earlier one.
    const waiting = run
      .podsOf(symptom)
      .filter(isUnschedulable)
      .flatMap(({ status }) => status?.conditions ?? [])
      .map(({ message = '' }) => message);
    const lack = waiting.find(needsSpecialNode);
    if (lack !== undefined) return { because: `no simulated node fits its pods: ${lack.replace(/\. .*/, '')}` };
    // A container that has run and ended is a case for `keeps-restarting`.
    if (
      run
        .podsOf(symptom)
        .flatMap(lastingStatuses)
        .some(({ restartCount }) => restartCount > 0)
    )
      return undefined;
    const hasAssumption = why !== undefined && !why.isProblem && why.assumed.length > 0 && run.disturbance === 'none';
    return hasAssumption && shownMistake(run, symptom.object) === undefined ? { because: `it does not run here. ${why.text}` } : undefined;
  },
});
