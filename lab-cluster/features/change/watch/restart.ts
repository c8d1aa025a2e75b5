// Restarts the pods that a change can reach, and runs its CronJobs once, to find the failures that come later.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { parseImageReference } from '../../../components/node/images/image-reference.ts';
import { type PlacedContainer, workloadOf } from '../../../manifests/application/workload.ts';
import { objectsBehind } from '../../../manifests/application/links/objects-behind.ts';
import type { Findings } from '../../runner/result/ledger.ts';
import { deletePodsOf, deleteReplicaSetsOf } from '../../runner/restart.ts';
import type { TrialRun } from '../../runner/trial-run.ts';
import type { Ruled } from '../../../explain/judge/settled/ruling.ts';
import { failsByOldRisk } from './comparison.ts';
import { isAltered } from './object-changes.ts';
import type { Observed } from './observed.ts';
import { isDone } from '../../../explain/judge/settled/workload-state.ts';
import { findingsIn, idOf, isWell, namesakeIn, type Snapshot, snapshotOf, survivesIn } from './snapshot.ts';

export interface Restarted extends Snapshot {
  /** What a run finds in the restarted workloads. */
  readonly run: Findings;
}

const NO_FINDINGS: Findings = { failures: [], ledger: [] };
/** These decide about new pods that have no link to them. */
const GOVERNING = /^(?:Namespace|ResourceQuota|LimitRange|Service)$|Policy$|Role$|Binding$|Class$/;

export async function restartPods(observed: Observed, runner: TrialRun): Promise<Restarted> {
  const { cluster, next, after } = observed;
  const { api } = runner;
  const running = [...after.rulings.values()]
    .map(({ object }) => object)
    .filter((each) => workloadOf(each) && isDone(each));
  const reached = running.filter(reachedBy(observed));
  const lasting = reached.filter(({ kind }) => kind !== 'Pod' && !kind.endsWith('Job'));
  await deletePodsOf(cluster, api, lasting);
  // Otherwise an old risk would hide what is wrong with the new pods.
  const hung = [...after.rulings.values()].filter((each) => isHung(each, observed)).map(({ object }) => object);
  await deleteReplicaSetsOf(cluster, api, hung);
  // The run gives each CronJob one Job.
  const objects = [...lasting, ...hung, ...reached.filter(({ kind }) => kind === 'CronJob')];
  if (objects.length > 0) await runner.run({ objects });
  const snapshot = snapshotOf(cluster, next, objects);
  const run = [...snapshot.rulings.values()].every(isWell) ? NO_FINDINGS : findingsIn(runner, next, snapshot);
  return { ...snapshot, run };
}

function isHung(ruled: Ruled, observed: Observed): boolean {
  return ruled.object.kind === 'Deployment' && !isDone(ruled.object) && failsByOldRisk(ruled, observed);
}

/** A workload beyond the reach of the change would restart as it did before. */
function reachedBy({ changes, before, after, rebuilt }: Observed): (workload: KubeObject) => boolean {
  const governing = [...changes.values()].filter((change) => isAltered(change) && GOVERNING.test(change.name.kind));
  const deleted = (object: KubeObject): boolean => object.kind !== 'Pod' && !survivesIn(after, object);
  return (workload) => {
    const old = namesakeIn(before, workload);
    const keepsPod = (pod: KubeObject): boolean => before.model.around.topOwner(pod) === old && survivesIn(after, pod);
    // Pods that have just started have shown that their template works, and so has the Job of a changed CronJob.
    const isUnproven = before.model.around.ofKind('Pod').some(keepsPod);
    const isRebuilt = ({ container }: PlacedContainer): boolean =>
      rebuilt.has(parseImageReference(container.image ?? '')?.full);
    return (
      workloadOf(workload)?.containers.some(isRebuilt) === true ||
      governing.some(({ name }) => name.namespace === undefined || name.namespace === workload.metadata.namespace) ||
      objectsBehind(workload, after.model).some(
        (each) => (isUnproven || each !== workload) && isAltered(changes.get(idOf(each))),
      ) ||
      (old !== undefined && objectsBehind(old, before.model).some(deleted))
    );
  };
}
