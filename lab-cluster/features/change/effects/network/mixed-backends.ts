// Finds the Services that keep their pods, and now also select those of another program. A canary has the same image in another version.
import type { Service } from '../../../../api/core/service/types.ts';
import { podPortOf, workloadsOf } from '../../../../manifests/application/hazards/network/policy-reach.ts';
import { lastingOf, repositoryOf } from '../../../../manifests/application/successors.ts';
import type { Workload } from '../../../../manifests/application/workload.ts';
import { workloadCounts } from '../../../../explain/view/workload-counts.ts';
import { objectNameOf } from '../../../try/trial.ts';
import type { Finding, Observed } from '../../watch/observed.ts';
import { ROLLING_KINDS } from '../../watch/settling.ts';
import { idOf } from '../../watch/snapshot.ts';
import { titleOf, titlesOf } from '../../watch/words.ts';
import { safe } from '../../../../base/text/repair-harm.ts';

export function mixedBackends({ changes, before, after }: Observed): readonly Finding[] {
  return [...changes.values()].flatMap((change): readonly Finding[] => {
    if (change.after?.kind !== 'Service' || change.after.apiVersion !== 'v1' || change.before === undefined) return [];
    const object = change.after as Service;
    if (object.spec.clusterIP === 'None') return [];
    const old = new Set(workloadsOf(change.before as Service, before.model.around).map((each) => idOf(each.object)));
    const all = workloadsOf(object, after.model.around).filter(hasPods);
    const kept = all.filter((each) => old.has(idOf(each.object)));
    const programs = new Set(kept.flatMap(lastingOf).map(repositoryOf));
    const sharesPort = (added: Workload): boolean =>
      (object.spec.ports ?? []).some((port) => podPortOf(port, added) && kept.some((each) => podPortOf(port, each)));
    const hasOtherImage = (each: Workload): boolean => !lastingOf(each).some((placed) => programs.has(repositoryOf(placed)));
    const added = all.filter((each) => hasOtherImage(each) && sharesPort(each));
    if (added.length === 0) return [];
    const others = added.map((each) => objectNameOf(each.object));
    const text = `${titleOf(object)} now also selects the pods of ${titlesOf(others)}, which run another image. They get some of the requests for ${titlesOf(kept.map((each) => each.object))}.`;
    const advice = safe('Give the new pods labels that the selector does not match');
    return [{ kind: 'may-fail', reason: 'backends-mixed', object, fields: [['spec', 'selector']], others, text, advice }];
  });
}

function hasPods({ object }: Workload): boolean {
  return ROLLING_KINDS.includes(object.kind) && workloadCounts(object).wanted > 0;
}
