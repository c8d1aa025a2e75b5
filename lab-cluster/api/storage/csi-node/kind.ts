// CSINode: the storage drivers on a node, and how many volumes each can attach there.
// Models pkg/apis/storage/validation/validation.go.
import { validateDriverName } from '../../core/pod/validate/volume-sources.ts';
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, integerColumn, nameColumn } from '../../shared/columns.ts';
import { duplicate, type FieldError, invalid, required } from '../../shared/errors/field-errors.ts';
import { internalForm } from '../../shared/go/internal-form.ts';
import { qualifiedName } from '../../shared/names/names.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { dropUnlessStored } from '../../shared/object/gated-fields.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import { writable } from '../../shared/object/writable.ts';
import { utf8Length } from '../../../base/text/utf8.ts';
import type { Release } from '../../shared/releases/release.ts';
import { type Errors, follow, IMMUTABLE, NOT_NEGATIVE } from '../../shared/validation/common-rules.ts';

export interface CSINodeDriver {
  readonly name: string;
  readonly nodeID: string;
  readonly topologyKeys?: readonly string[] | null;
  readonly allocatable?: { readonly count?: number };
}

export interface CSINode extends KubeObject {
  readonly apiVersion: 'storage.k8s.io/v1';
  readonly kind: 'CSINode';
  readonly spec: { readonly drivers: readonly CSINodeDriver[] | null };
}

export const csiNodes: Kind<CSINode> = defineKind<CSINode>({
  group: 'storage.k8s.io',
  version: 'v1',
  kind: 'CSINode',
  plural: 'csinodes',
  singular: 'csinode',
  shortNames: [],
  categories: [],
  namespaced: false,
  unconditionalUpdate: false,
  showsDeleted: true,
  subresources: [],
  setDefaults: (node) => {
    const spec = writable((node.spec ??= {}));
    // Upstream prints these lists as null when they are empty.
    spec.drivers ??= null;
    for (const driver of spec.drivers ?? []) driver.topologyKeys ??= null;
  },
  prepareForCreate: dropHealth,
  prepareForUpdate: dropHealth,
  validate: validateCsiNode,
  validateUpdate: validateCsiNodeUpdate,
  columns: [
    nameColumn,
    integerColumn('Drivers', 'The number of drivers on the node.', ({ spec }) => spec.drivers?.length ?? 0),
    ageColumn,
  ],
});

/** Simplified: the gate CSIVolumeHealth is always off. */
function dropHealth(node: CSINode): void {
  dropUnlessStored(node, undefined, ['status', 'storageHealth']);
}

const MAX_NODE_ID = 256;

function validateCsiNode({ spec }: CSINode): readonly FieldError[] {
  const errors: Errors = [];
  const names = new Set<string>();
  for (const [index, driver] of (spec?.drivers ?? []).entries())
    validateNodeDriver(errors, `spec.drivers[${index}]`, driver, names);
  return errors;
}

function validateNodeDriver(errors: Errors, at: string, driver: CSINodeDriver, names: Set<string>): void {
  const { name = '', nodeID = '', allocatable } = driver;
  validateDriverName(errors, `${at}.name`, name);
  if (nodeID === '') errors.push(required(`${at}.nodeID`));
  if (utf8Length(nodeID) > MAX_NODE_ID)
    errors.push(invalid(`${at}.nodeID`, nodeID, `must be ${MAX_NODE_ID} characters or less`));
  if (allocatable?.count !== undefined && allocatable.count < 0)
    errors.push(invalid(`${at}.allocatable.count`, allocatable.count, NOT_NEGATIVE));
  if (names.has(name)) errors.push(duplicate(`${at}.name`, name));
  names.add(name);
  const keys = new Set<string>();
  for (const key of driver.topologyKeys ?? []) {
    if (key === '') errors.push(required(at));
    if (keys.has(key)) errors.push(duplicate(at, key));
    keys.add(key);
    follow(errors, at, key, qualifiedName);
  }
}

function validateCsiNodeUpdate(next: CSINode, previous: CSINode, release: Release): readonly FieldError[] {
  const fixed = (driver: CSINodeDriver): object =>
    release.has('MutableCSINodeAllocatableCount') ? { ...driver, allocatable: undefined } : driver;
  const errors: Errors = [...validateCsiNode(next)];
  for (const before of previous.spec?.drivers ?? []) {
    const after = next.spec?.drivers?.find(({ name }) => name === before.name);
    if (after !== undefined && !deepEqual(fixed(after), fixed(before)))
      errors.push(invalid('spec.drivers', internalForm('CSINodeDriver', fixed(after)), IMMUTABLE));
  }
  return errors;
}
