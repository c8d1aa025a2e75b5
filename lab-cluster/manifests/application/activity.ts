// Says from its status whether a workload wants pods, and whether they have started. A mistake means something else in
// each state.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';

/**
 * `idle`: scaled to 0, suspended or successfully finished. `running`: all its pods run. `starting`: also every
 * manifest.
 */
export type Activity = 'idle' | 'running' | 'starting';

export function activityOf(object: KubeObject): Activity {
  const spec = (field: string): unknown => valueAt(object, ['spec', field]);
  const status = (field: string): unknown => valueAt(object, ['status', field]);
  const has = (type: string): boolean => {
    const conditions = status('conditions');
    return (
      Array.isArray(conditions) &&
      conditions.some((each) => valueAt(each, ['type']) === type && valueAt(each, ['status']) === 'True')
    );
  };
  const runsIf = (isRunning: boolean): Activity => (isRunning ? 'running' : 'starting');
  if (object.metadata.deletionTimestamp !== undefined || spec('replicas') === 0 || spec('suspend') === true)
    return 'idle';
  const isCurrent = status('observedGeneration') === object.metadata.generation && object.metadata.uid !== undefined;
  const allAre = (wanted: unknown, ...fields: string[]): boolean =>
    isCurrent && fields.every((field) => status(field) === wanted);
  switch (object.kind) {
    case 'Pod':
      return status('phase') === 'Succeeded' ? 'idle' : runsIf(has('ContainersReady'));
    case 'Job':
      return has('Complete') ? 'idle' : runsIf(Number(status('ready')) > 0);
    case 'DaemonSet':
      if (isCurrent && status('desiredNumberScheduled') === 0) return 'idle';
      return runsIf(allAre(status('desiredNumberScheduled'), 'numberReady', 'updatedNumberScheduled'));
    case 'Deployment':
    case 'StatefulSet':
      return runsIf(allAre(spec('replicas'), 'replicas', 'readyReplicas', 'updatedReplicas'));
    default:
      return runsIf(object.kind !== 'CronJob' && allAre(spec('replicas'), 'readyReplicas'));
  }
}
