// The field of a manifest that makes a step fail, where the step's subject names one.
import type { AccessObject, AccessSubject } from '../../lab-cluster/pictures/architecture/subjects/access-record.ts';
import type { SchedulingSubject } from '../../lab-cluster/pictures/architecture/subjects/scheduling-record.ts';
import type { FlowStep } from '../../lab-cluster/pictures/flow-types.ts';
import type { ManifestPlace } from '../../lab-cluster/pictures/inside/box-types.ts';
import type { Picture } from '../store/picture.ts';
import { podObject } from '../store/pods.ts';

export function faultyFieldOf({ subject, isFailed }: FlowStep, picture: Picture): ManifestPlace | undefined {
  if (subject?.kind === 'access') return accessField(subject);
  if (subject?.kind === 'scheduling' && isFailed) return requestsField(subject, picture);
  const lacksClass = subject?.kind === 'storage' && subject.storageClass.type === 'missing';
  return lacksClass ? { object: subject.key, path: ['spec', 'storageClassName'] } : undefined;
}

function accessField({ gap, grant }: AccessSubject): ManifestPlace | undefined {
  if (grant === undefined || gap === 'binding') return undefined;
  const at = ({ kind, namespace, name }: AccessObject, ...path: ManifestPlace['path']): ManifestPlace => ({
    object: [`${kind.toLowerCase()}s`, namespace, name].filter(Boolean).join('/'),
    path,
  });
  if (gap === 'subject') return at(grant.binding, 'subjects');
  if (gap === 'namespace') return at(grant.binding, 'metadata', 'namespace');
  if (gap === 'role') return at(grant.binding, 'roleRef', 'name');
  return gap === 'rule' || grant.nearestRule === undefined
    ? at(grant.role, 'rules')
    : at(grant.role, 'rules', grant.nearestRule, gap);
}

/** Only if room is all that the pod lacks on some node. With several containers, any of them may ask for too much. */
function requestsField({ key, nodes }: SchedulingSubject, { pods }: Picture): ManifestPlace | undefined {
  const pod = [...pods.values()].find((row) => podObject(row) === key);
  if (pod === undefined || !nodes.some(({ fit }) => fit.type === 'lacks')) return undefined;
  const object = pod.workload || key;
  const templates: Readonly<Record<string, readonly string[]>> = {
    pods: [],
    cronjobs: ['spec', 'jobTemplate', 'spec', 'template'],
  };
  const template = templates[object.split('/')[0] ?? ''] ?? ['spec', 'template'];
  return {
    object,
    path: [...template, 'spec', 'containers', ...(pod.containers.length > 1 ? [] : [0, 'resources', 'requests'])],
  };
}
