// Namespace: a scope for names. The server first deletes its contents, and meanwhile the namespace is Terminating.
import { type Kind, defineKind } from '../../kind.ts';
import { ageColumn, column, nameColumn } from '../../shared/columns.ts';
import { type FieldError, invalid } from '../../shared/errors/field-errors.ts';
import { qualifiedName } from '../../shared/names/names.ts';
import type { Condition, KubeObject, ObjectMeta } from '../../shared/object/object.ts';
import { validateFinalizer } from '../../shared/object/validate-metadata.ts';
import { writable } from '../../shared/object/writable.ts';
import { follow } from '../../shared/validation/common-rules.ts';

export interface Namespace extends KubeObject {
  readonly apiVersion: 'v1';
  readonly kind: 'Namespace';
  readonly spec: { readonly finalizers?: readonly string[] };
  readonly status: { readonly phase: 'Active' | 'Terminating'; readonly conditions?: readonly Condition[] };
}

/** Set on every namespace, so that selectors can name one. */
const NAMESPACE_NAME_LABEL = 'kubernetes.io/metadata.name';

export const namespaces: Kind<Namespace> = defineKind<Namespace>({
  group: '',
  version: 'v1',
  kind: 'Namespace',
  plural: 'namespaces',
  singular: 'namespace',
  shortNames: ['ns'],
  categories: [],
  namespaced: false,
  subresources: ['finalize', 'status'],
  verbs: ['create', 'delete', 'get', 'list', 'patch', 'update', 'watch'],
  nameRule: 'dns1123-label',
  emptiedFirst: {
    mark: (namespace) => ({ ...namespace, status: { ...namespace.status, phase: 'Terminating' } }),
    isHeld: ({ spec }) => (spec?.finalizers?.length ?? 0) > 0,
  },
  setDefaults: (namespace) => {
    labelWithName(namespace);
    writable((namespace.status ??= {})).phase ||= 'Active';
  },
  prepareForCreate: (namespace) => {
    // A generated name did not exist yet when the defaults were set. Models Canonicalize of upstream's strategy.
    labelWithName(namespace);
    const draft = writable(namespace);
    draft.status = { phase: 'Active' };
    const finalizers = namespace.spec?.finalizers ?? [];
    draft.spec = {
      ...namespace.spec,
      finalizers: finalizers.includes('kubernetes') ? [...finalizers] : [...finalizers, 'kubernetes'],
    };
  },
  prepareForUpdate: (next, previous) => {
    next.spec = previous.spec;
    next.status = previous.status;
  },
  prepareForStatusUpdate: (next, previous) => {
    next.spec = previous.spec;
  },
  validate: ({ spec }) => finalizerProblems(spec, () => 'spec.finalizers'),
  // An update cannot change the spec, so there is nothing to validate.
  validateUpdate: () => [],
  validateStatusUpdate: ({ metadata, status }) => {
    const isBeingDeleted = metadata.deletionTimestamp !== undefined;
    const phase = isBeingDeleted ? 'Terminating' : 'Active';
    if (status.phase === phase) return [];
    return [
      invalid(
        'status.Phase',
        status.phase ?? '',
        `may only be '${phase}' if \`deletionTimestamp\` is ${isBeingDeleted ? 'not ' : ''}empty`,
      ),
    ];
  },
  subresourceRules: {
    finalize: {
      prepare: (next, previous) => {
        next.status = previous.status;
      },
      validate: ({ spec }) => finalizerProblems(spec, (index) => `spec.finalizers[${index}]`),
    },
  },
  columns: [
    nameColumn,
    column(
      'Status',
      'Active, or Terminating while its contents are being deleted.',
      (namespace) => namespace.status.phase,
    ),
    ageColumn,
  ],
  selectableFields: (namespace) => ({ 'status.phase': namespace.status.phase }),
});

function labelWithName({ metadata }: { readonly metadata: Partial<ObjectMeta> }): void {
  const { name, labels } = metadata;
  if (!name || labels?.[NAMESPACE_NAME_LABEL] === name) return;
  writable(metadata).labels = { ...labels, [NAMESPACE_NAME_LABEL]: name };
}

function finalizerProblems(
  { finalizers = [] }: Namespace['spec'],
  place: (index: number) => string,
): readonly FieldError[] {
  const errors: FieldError[] = [];
  for (const [index, finalizer] of finalizers.entries()) {
    follow(errors, place(index), finalizer, qualifiedName);
    validateFinalizer(errors, place(index), finalizer);
  }
  return errors;
}
