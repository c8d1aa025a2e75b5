// The fields of a workload outside its pod template, and those of its autoscaler.
import type { Deployment } from '../../../api/apps/deployment/types.ts';
import type { HorizontalPodAutoscaler } from '../../../api/autoscaling/horizontal-pod-autoscaler/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { spellQuantity } from '../../../api/shared/quantities/quantity.ts';
import { type Path, valueAt } from '../../../api/shared/schema/field-path.ts';
import { maxUnavailable } from '../../../components/controllers/deployment/deployment-math.ts';
import { COUNT, type Field, type FieldKind, numberOrText, SECONDS, wholeNumberIn } from './field.ts';

const LIMIT = { hint: 'Type a number of pods, or a share such as 25%.', show: String, read: numberOrText };

export function workloadFields(object: KubeObject, autoscaler: HorizontalPodAutoscaler | undefined): readonly Field[] {
  const size =
    autoscaler === undefined
      ? [countField(object, 'replicas', ['spec'], (count) => count + 1)]
      : autoscalerFields(autoscaler);
  switch (object.kind) {
    case 'Deployment':
      return [...size, ...updateFields(object, 'strategy', 'Recreate')];
    case 'StatefulSet':
      return [...size, ...updateFields(object, 'updateStrategy', 'OnDelete')];
    case 'DaemonSet':
      return updateFields(object, 'updateStrategy', 'OnDelete');
    case 'Job':
      return jobFields(object, ['spec']);
    case 'CronJob':
      return [concurrencyField(object), ...jobFields(object, ['spec', 'jobTemplate', 'spec'])];
    default:
      return object.kind === 'Pod' ? [] : size;
  }
}

function countField(object: KubeObject, kind: FieldKind, parent: Path, suggest?: (count: number) => number): Field {
  const path = [...parent, kind];
  return { ...COUNT, kind, object, path, suggested: suggest && String(suggest(Number(valueAt(object, path) ?? 0))) };
}

function updateFields(object: KubeObject, key: string, otherType: string): readonly Field[] {
  const isRolling = valueAt(object, ['spec', key, 'type']) === 'RollingUpdate';
  const strategy: Field = {
    kind: 'strategy',
    object,
    path: ['spec', key],
    suggested: isRolling ? otherType : 'RollingUpdate',
    hint: `Type RollingUpdate or ${otherType}.`,
    show: (value) => String(valueAt(value, ['type'])),
    read: (type) => ({ type }),
  };
  const path = ['spec', 'minReadySeconds'];
  const wait: Field = {
    ...SECONDS,
    kind: 'minReadySeconds',
    object,
    path,
    suggested: valueAt(object, path) ? '0 s' : '10 s',
  };
  return [...(isRolling ? rollingFields(object, ['spec', key, 'rollingUpdate']) : []), strategy, wait];
}

function rollingFields(object: KubeObject, parent: Path): readonly Field[] {
  const limit = (kind: 'maxSurge' | 'maxUnavailable', wanted: string, other: string): Field => {
    const path = [...parent, kind];
    return { ...LIMIT, kind, object, path, suggested: String(valueAt(object, path)) === wanted ? other : wanted };
  };
  if (object.kind === 'StatefulSet') {
    const partition = countField(object, 'partition', parent, (count) => (count === 0 ? 1 : 0));
    return valueAt(object, [...parent, 'maxUnavailable']) === undefined
      ? [partition]
      : [partition, limit('maxUnavailable', '2', '1')];
  }
  const surges = Number.parseInt(String(valueAt(object, [...parent, 'maxSurge'])), 10) > 0;
  // Exactly one of a DaemonSet's two limits is above 0, so only that one can change alone.
  if (object.kind === 'DaemonSet') return [limit(surges ? 'maxSurge' : 'maxUnavailable', '2', '1')];
  // 25% of three pods is rounded down to 0, so 0 would change nothing.
  const withSurge = maxUnavailable(object as Deployment) === 0 ? '1' : '0';
  return [limit('maxUnavailable', surges ? withSurge : '2', '1'), limit('maxSurge', '100%', '1')];
}

function jobFields(object: KubeObject, parent: Path): readonly Field[] {
  return [countField(object, 'backoffLimit', parent), countField(object, 'parallelism', parent)];
}

function concurrencyField(object: KubeObject): Field {
  const path = ['spec', 'concurrencyPolicy'];
  const suggested = valueAt(object, path) === 'Allow' ? 'Forbid' : 'Allow';
  return {
    kind: 'concurrencyPolicy',
    object,
    path,
    suggested,
    hint: 'Type Allow, Forbid or Replace.',
    show: String,
    read: String,
  };
}

function autoscalerFields(object: HorizontalPodAutoscaler): readonly Field[] {
  const { metrics = [] } = object.spec;
  const targets = metrics.flatMap(({ resource, containerResource }, index): readonly Field[] => {
    const source = resource ?? containerResource;
    if (source === undefined) return [];
    const parent = ['spec', 'metrics', index, resource === undefined ? 'containerResource' : 'resource', 'target'];
    const of = metrics.length > 1 ? `${containerResource?.container ?? ''} ${source.name}`.trim() : undefined;
    const { averageUtilization, averageValue } = source.target;
    const value = averageUtilization === undefined ? amountTarget(averageValue) : shareTarget(averageUtilization);
    return [{ ...value, kind: 'target', object, of, path: [...parent, ...value.path] }];
  });
  return [
    ...targets,
    countField(object, 'maxReplicas', ['spec']),
    countField(object, 'minReplicas', ['spec'], (count) => Math.min(count + 1, object.spec.maxReplicas)),
  ];
}

function shareTarget(percent: number): Omit<Field, 'kind' | 'object'> {
  return {
    path: ['averageUtilization'],
    suggested: percent > 60 ? '50%' : '80%',
    hint: 'Type a share of the request, such as 70%.',
    show: (value) => `${Number(value)}%`,
    read: (text) => wholeNumberIn(text.replace(/\s*%$/, '')),
  };
}

function amountTarget(amount: string | undefined): Omit<Field, 'kind' | 'object'> {
  const hint = `Type an amount for each pod, such as ${amount}.`;
  return { path: ['averageValue'], hint, show: String, read: (text) => spellQuantity(text) ?? text };
}
