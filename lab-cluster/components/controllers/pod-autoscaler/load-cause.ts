// Links a pass of the autoscaler to the program that loads its pods, or to the stop of that program. For the trace
// only.
import { pods } from '../../../api/core/pod/kind.ts';
import { matchesRequirements, type Requirement } from '../../../api/shared/selectors/selector.ts';
import { lastChange } from '../../../base/sim/last-changes.ts';
import type { Outcome } from '../../client/reconcile-loop.ts';
import type { Tools } from '../define-controller.ts';

export function withLoadCause(
  tools: Tools<unknown>,
  key: string,
  outcome: Outcome,
  selector?: readonly Requirement[],
): Outcome {
  if (selector === undefined) return outcome;
  const causes = new Set<number>();
  for (const { metadata, status } of tools.informer(pods).list()) {
    const load = lastChange(tools.sim, 'begun load', status.podIP ?? '');
    if (
      load !== undefined &&
      key.startsWith(`${metadata.namespace}/`) &&
      matchesRequirements(selector, metadata.labels)
    )
      causes.add(lastChange(tools.sim, 'stopped program', load) ?? load);
  }
  return causes.size === 0 ? outcome : { ...outcome, report: { ...outcome.report, causes: [...causes] } };
}
