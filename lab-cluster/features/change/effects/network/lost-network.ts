// Finds the workloads that a NetworkPolicy newly cuts off from DNS, the API server and all other pods. Their program
// may not need that traffic.
import { policiesFor, rulesOf } from '../../../../manifests/application/hazards/network/policy-reach.ts';
import type { Workload } from '../../../../manifests/application/workload.ts';
import type { Finding, Observed } from '../../watch/observed.ts';
import type { Snapshot } from '../../watch/snapshot.ts';
import { titlesOf } from '../../watch/words.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { objectNameOf } from '../../../../manifests/application/object-names.ts';

export function lostNetwork({ before, after, successors }: Observed): readonly Finding[] {
  const cut = [...successors].flatMap(([old, next]) =>
    !isCutOff(old, 'Egress', before) && isCutOff(next, 'Egress', after) ? next : [],
  );
  const [object] = cut.flatMap((each) => policiesFor(each, 'Egress', after.model.around));
  if (object === undefined) return [];
  const others = cut.map((each) => objectNameOf(each.object));
  const text = `The pods of ${titlesOf(others)} lose all egress, also to DNS and the API server, unless another policy in your cluster allows it.`;
  const advice = safe('Add egress rules for the traffic that they need');
  return [{ kind: 'may-fail', reason: 'traffic-denied', object, others, subjects: others, text, advice }];
}

export function isCutOff(workload: Workload, direction: 'Ingress' | 'Egress', { model }: Snapshot): boolean {
  const policies = policiesFor(workload, direction, model.around);
  return policies.length > 0 && policies.every((policy) => rulesOf(policy, direction).length === 0);
}
