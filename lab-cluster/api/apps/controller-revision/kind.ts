// ControllerRevision: one past state of a StatefulSet or DaemonSet, kept for rollbacks.
import { type Kind, defineKind } from '../../kind.ts';
import { NONE, ageColumn, column, integerColumn, nameColumn } from '../../shared/columns.ts';
import { invalid, required, type FieldError } from '../../shared/errors/field-errors.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { type KubeObject, controllerOf } from '../../shared/object/object.ts';
import { type Errors, IMMUTABLE, notNegative } from '../../shared/validation/common-rules.ts';

export interface ControllerRevision extends KubeObject {
  readonly apiVersion: 'apps/v1';
  readonly kind: 'ControllerRevision';
  /** The owner's controller restores the state from this. */
  readonly data?: unknown;
  readonly revision: number;
}

export const controllerRevisions: Kind<ControllerRevision> = defineKind<ControllerRevision>({
  group: 'apps',
  version: 'v1',
  kind: 'ControllerRevision',
  plural: 'controllerrevisions',
  singular: 'controllerrevision',
  shortNames: [],
  categories: [],
  namespaced: true,
  subresources: [],
  setDefaults: (revision) => {
    revision.revision ??= 0;
  },
  validate: validateControllerRevision,
  validateUpdate: (next, previous) => {
    // Only new revisions need data.
    const errors: Errors = validateControllerRevision(next).filter(({ field }) => field !== 'data');
    if (!deepEqual(next.data, previous.data)) errors.push(invalid('data', next.data ?? null, IMMUTABLE));
    return errors;
  },
  columns: [
    nameColumn,
    column('Controller', 'The controller whose state this is.', printedController),
    {
      ...integerColumn<ControllerRevision>('Revision', 'The number of this revision.', (one) => one.revision),
      type: 'string',
    },
    ageColumn,
  ],
});

/** Models ValidateControllerRevision of pkg/apis/apps/validation. */
function validateControllerRevision({ data, revision }: ControllerRevision): readonly FieldError[] {
  const errors: Errors = [];
  notNegative(errors, 'revision', revision);
  if (data === undefined || data === null) errors.push(required('data', 'data is mandatory'));
  return errors;
}

/** For example `daemonset.apps/agent`. */
function printedController(revision: ControllerRevision): string {
  const owner = controllerOf(revision);
  if (owner === undefined) return NONE;
  const [group, version] = owner.apiVersion.split('/');
  const kind = owner.kind.toLowerCase();
  return `${version === undefined ? kind : `${kind}.${group}`}/${owner.name}`;
}
