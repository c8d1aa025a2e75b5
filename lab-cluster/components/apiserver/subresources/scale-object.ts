// Builds the Scale of a workload: the wanted and the present number of replicas, and the selector of their pods.
// Models scaleFrom… of pkg/registry/apps/*/storage.
import type { Scale } from '../../../api/autoscaling/scale/types.ts';
import { AGE } from '../../../api/custom/columns.ts';
import { replicasAt, type ScalePaths, selectorAt } from '../../../api/custom/scale.ts';
import { defineKind, type Kind } from '../../../api/kind.ts';
import { ageColumn, integerColumn, nameColumn } from '../../../api/shared/columns.ts';
import { invalid } from '../../../api/shared/errors/field-errors.ts';
import type { ManagedFieldsEntry, KubeObject } from '../../../api/shared/object/object.ts';
import type { LabelSelector } from '../../../api/shared/selectors/label-selector.ts';
import { selectorText } from '../../../api/shared/selectors/selector.ts';

type Labels = Readonly<Record<string, string>>;

export interface Scalable extends KubeObject {
  readonly spec: { readonly replicas?: number; readonly selector?: LabelSelector | Labels };
  readonly status?: { readonly replicas?: number };
}

/**
 * No URL names this kind, so it is not in the registry. Its rules model pkg/apis/autoscaling/validation ValidateScale.
 */
export const scaleKind: Kind<Scale> = defineKind<Scale>({
  group: 'autoscaling',
  version: 'v1',
  kind: 'Scale',
  plural: 'scales',
  singular: 'scale',
  shortNames: [],
  categories: [],
  namespaced: true,
  subresources: [],
  validate: ({ spec: { replicas = 0 } }) =>
    replicas < 0 ? [invalid('spec.replicas', replicas, 'must be greater than or equal to 0')] : [],
  columns: [
    // Unlike in all other tables, this column does not have the format `name`.
    { ...nameColumn, format: '' },
    integerColumn('Desired', 'How many replicas are wanted.', ({ spec }) => spec.replicas ?? 0),
    integerColumn('Available', 'How many replicas exist.', ({ status }) => status.replicas),
    ageColumn,
  ],
});

/** The Scale of a custom resource has other columns. */
export const customScaleKind: Kind<Scale> = defineKind<Scale>({
  ...scaleKind,
  columns: [
    nameColumn,
    {
      name: 'Desired',
      type: 'integer',
      description: 'Number of desired replicas',
      priority: 0,
      cell: ({ spec }) => spec.replicas ?? null,
    },
    integerColumn('Available', 'Number of actual replicas', ({ status }) => status.replicas),
    AGE,
  ],
});

/** An absent number counts as 0. */
export function customScaleOf(
  object: KubeObject,
  paths: ScalePaths,
  managedFields?: readonly ManagedFieldsEntry[],
): KubeObject {
  const replicas = replicasAt(object, paths.specReplicasPath).value ?? 0;
  const status = { replicas: replicasAt(object, paths.statusReplicasPath).value ?? 0 };
  return scaleWith(
    { ...object, spec: { replicas }, status },
    selectorAt(object, paths.labelSelectorPath).value ?? '',
    managedFields,
  );
}

/** `managedFields` is only set for writes, because clients do not see these owners. */
export function scaleOf(workload: Scalable, managedFields?: readonly ManagedFieldsEntry[]): KubeObject {
  const { kind, spec } = workload;
  // A ReplicationController has a selector of plain labels.
  const isPlain = kind === 'ReplicationController';
  const selector = selectorText(
    isPlain ? { matchLabels: (spec.selector ?? {}) as Labels } : (spec.selector as LabelSelector | undefined),
  );
  return scaleWith(workload, selector, managedFields);
}

function scaleWith(
  { metadata, spec, status }: Scalable,
  selector: string,
  managedFields: readonly ManagedFieldsEntry[] | undefined,
): KubeObject {
  const { name, namespace, uid, resourceVersion, creationTimestamp } = metadata;
  const owners = managedFields === undefined ? {} : { managedFields };
  const scale = {
    kind: 'Scale',
    apiVersion: 'autoscaling/v1',
    metadata: { name, namespace, uid, resourceVersion, creationTimestamp, ...owners },
    // Go omits the replicas of the spec if they are 0, but always writes those of the status.
    spec: spec.replicas === 0 ? {} : { replicas: spec.replicas ?? 0 },
    status: { replicas: status?.replicas ?? 0, ...(selector === '' ? {} : { selector }) },
  };
  return scale as unknown as KubeObject;
}
