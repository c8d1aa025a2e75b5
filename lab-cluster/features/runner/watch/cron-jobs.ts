// Gives a CronJob one Job without waiting for its hour, as `kubectl create job --from` does.
import type { CronJob } from '../../../api/batch/cron-job/types.ts';
import type { Job } from '../../../api/batch/job/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { manualJobOf } from '../../../clients/kubectl/create/manual-job.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import type { ClusterApi } from '../../../cluster/inputs/cluster-api.ts';
import { workloadState } from '../../../explain/judge/settled/workload-state.ts';
import { isLasting } from '../../../explain/view-model/problem-rows.ts';
import { storeKeyOf } from '../waiting.ts';

export interface StartedJob {
  readonly cronJob: KubeObject;
  /** The key of the Job. If the API server has rejected it, no object has this key. */
  readonly key: string;
}

/** A suspended CronJob gets no Job in a real cluster either. */
export function isActiveCronJob(object: KubeObject): boolean {
  return object.kind === 'CronJob' && (object as CronJob).spec.suspend !== true;
}

export function startJobOf(cluster: Cluster, api: ClusterApi, cronJob: KubeObject): StartedJob {
  const { namespace } = cronJob.metadata;
  const { metadata, spec } = manualJobOf(cronJob);
  const { ttlSecondsAfterFinished: _ttl, ...kept } = spec as Job['spec'];
  const name = freeJobName(cluster, cronJob);
  const body = { apiVersion: 'batch/v1', kind: 'Job', metadata: { ...metadata, name }, spec: kept };
  const headers = { 'content-type': 'application/json' };
  api.requestNow({
    method: 'POST',
    path: `/apis/batch/v1/namespaces/${namespace}/jobs`,
    headers,
    body: JSON.stringify(body),
  });
  return { cronJob, key: `jobs/${namespace}/${name}` };
}

/**
 * Whether the Job has succeeded, or the judge knows why the CronJob fails. The controller may have deleted the Job by
 * now.
 */
export function isJudged(cluster: Cluster, { cronJob, key }: StartedJob): boolean {
  const newest = cluster.parts.store.versionsOf(key).findLast(({ value }) => value !== undefined)?.value;
  if (newest !== undefined && workloadState(newest) === 'completed') return true;
  const job = cluster.why(key);
  return (job === undefined || isLasting(job)) && isLasting(cluster.why(storeKeyOf(cluster, cronJob)));
}

function freeJobName({ parts }: Cluster, { metadata: { namespace, name } }: KubeObject): string {
  let number = 1;
  while (parts.store.versionsOf(`jobs/${namespace}/${name}-run-${number}`).length > 0) number++;
  return `${name}-run-${number}`;
}
