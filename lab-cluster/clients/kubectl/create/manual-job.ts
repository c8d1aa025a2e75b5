// Builds the fields of the Job that `kubectl create job --from=cronjob/NAME` creates. The editor's Run CronJob Now
// shares it.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isMap, type JsonMap, valueAt } from '../values.ts';

export function manualJobOf(cronJob: KubeObject): { readonly metadata: JsonMap; readonly spec: unknown } {
  const { apiVersion, kind, metadata } = cronJob;
  const at = (...path: string[]): unknown => valueAt(cronJob, ['spec', 'jobTemplate', ...path]);
  const annotations = at('metadata', 'annotations');
  return {
    metadata: {
      annotations: { 'cronjob.kubernetes.io/instantiate': 'manual', ...(isMap(annotations) && annotations) },
      labels: at('metadata', 'labels'),
      ownerReferences: [{ apiVersion, kind, name: metadata.name, uid: metadata.uid, controller: true }],
    },
    spec: at('spec'),
  };
}
