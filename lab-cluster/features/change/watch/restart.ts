// Restarts the pods that a change can reach, and runs its CronJobs once, to find the failures that come later.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import type { KubeApi } from '../../../clients/kubectl/kube-api.ts';
import type { Ruled } from '../../../explain/judge/settled/ruling.ts';
import { objectsBehind } from '../../../manifests/application/links/objects-behind.ts';
import { deletePodsOf } from '../../runner/restart.ts';
import type { Runner } from '../../runner/runner.ts';
import { keepingFailedPods } from '../../runner/substitutes.ts';
import { isAltered } from './object-changes.ts';
import type { Observed } from './observed.ts';
import { isDone } from '../../../explain/judge/settled/workload-state.ts';
import { idOf, judged, namesakeIn, type Snapshot, snapshotOf, survivesIn } from './snapshot.ts';

export interface Restarted extends Snapshot {
  /** By `idOf` the CronJob. */
  readonly jobs: ReadonlyMap<string, Ruled | undefined>;
}

/** These decide about new pods that have no link to them. */
const GOVERNING = /^(?:Namespace|ResourceQuota|LimitRange|Service)$|Policy$|Role$|Binding$|Class$/;

export async function restartPods(observed: Observed, runner: Runner): Promise<Restarted> {
  const { cluster, next, after } = observed;
  const { api } = runner;
  const running = [...after.rulings.values()].map(({ object }) => object).filter((each) => workloadOf(each) && isDone(each));
  const reached = running.filter(reachedBy(observed));
  const lasting = reached.filter(({ kind }) => kind !== 'Pod' && !kind.endsWith('Job'));
  await deletePodsOf(cluster, api, lasting);
  const jobs = new Map<string, KubeObject>();
  for (const cronJob of reached.filter((each) => each.kind === 'CronJob' && valueAt(each, ['spec', 'suspend']) !== true)) {
    const job = await runOnce(api, cronJob);
    if (job !== undefined) jobs.set(idOf(cronJob), job);
  }
  if (lasting.length + jobs.size > 0) await runner.run({ objects: [...lasting, ...jobs.values()] });
  return { ...snapshotOf(cluster, next, lasting), jobs: new Map([...jobs].map(([id, job]) => [id, judged(cluster, next, job)])) };
}

/** A workload beyond the reach of the change would restart as it did before. */
function reachedBy({ changes, before, after }: Observed): (workload: KubeObject) => boolean {
  const governing = [...changes.values()].filter((change) => isAltered(change) && GOVERNING.test(change.name.kind));
  const deleted = (object: KubeObject): boolean => object.kind !== 'Pod' && !survivesIn(after, object);
  return (workload) => {
    const old = namesakeIn(before, workload);
    const keepsPod = (pod: KubeObject): boolean => before.model.around.topOwner(pod) === old && survivesIn(after, pod);
    // Pods that have just started have shown that their template works.
    const isUnproven = workload.kind === 'CronJob' || before.model.around.ofKind('Pod').some(keepsPod);
    return (
      governing.some(({ name }) => name.namespace === undefined || name.namespace === workload.metadata.namespace) ||
      objectsBehind(workload, after.model).some((each) => (isUnproven || each !== workload) && isAltered(changes.get(idOf(each)))) ||
      (old !== undefined && objectsBehind(old, before.model).some(deleted))
    );
  };
}

/** As `kubectl create job --from`. The Job has the name of the CronJob, and keeps its failed pod. */
async function runOnce(api: KubeApi, cronJob: KubeObject): Promise<KubeObject | undefined> {
  const { name, namespace } = cronJob.metadata;
  const { ttlSecondsAfterFinished: _ttl, ...spec } = valueAt(cronJob, ['spec', 'jobTemplate', 'spec']) as Record<string, unknown>;
  const metadata = { name, namespace, annotations: cronJob.metadata.annotations };
  const body = JSON.stringify(keepingFailedPods({ apiVersion: 'batch/v1', kind: 'Job', metadata, spec }));
  const path = `/apis/batch/v1/namespaces/${namespace}/jobs`;
  const job = (await api.request({ method: 'POST', path, headers: { 'content-type': 'application/json' }, body })).body as KubeObject;
  return job.kind === 'Job' ? job : undefined;
}
