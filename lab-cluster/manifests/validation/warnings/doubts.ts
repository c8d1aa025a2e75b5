// Decides which warnings hold although a manifest has errors. A warning that an error may have caused would blame a
// correct line.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isBelow } from '../../../api/shared/schema/field-path.ts';
import type { Link, Mistake } from '../../application/model-types.ts';
import type { MeantObject } from '../explain/mistake-types.ts';
import type { FieldPath } from '../field-ranges.ts';

interface Part {
  readonly fields: readonly unknown[];
  /** If one of these is wrong as a whole, so are the fields in it. */
  readonly parents: readonly unknown[];
}

/** The part of an object by which others find it. */
const IDENTITY: Part = { fields: ['metadata', 'selector'], parents: ['spec', 'template', 'jobTemplate'] };
/** The part of an object that others read after they have found it. */
const CONTENT: Part = {
  fields: ['ports', 'data', 'stringData', 'binaryData', 'resources', 'listeners', 'accessModes'],
  parents: [...IDENTITY.parents, 'containers'],
};

const REFERENCE: readonly unknown[] = ['apiVersion', 'apiGroup', 'kind', 'name'];

const errorsByObject = new WeakMap<KubeObject, MeantObject>();

export function noteErrors(object: KubeObject, meant: MeantObject): void {
  errorsByObject.set(object, meant);
}

export function hasErrors(object: KubeObject): boolean {
  return errorsByObject.has(object);
}

/** `links` are those of the mistake's object. */
export function mayFollowFromError(mistake: Mistake, links: readonly Link[]): boolean {
  const { object, other, path } = mistake;
  if (isNearError(object, path) || hasDoubt(object, CONTENT)) return true;
  const broken = links.find((link) => link.state === 'broken' && link.mistake === mistake);
  // A link depends on its own field, but a hazard may depend on any.
  if (broken === undefined && errorsByObject.get(object)?.unknown.length) return true;
  if (broken?.targets.length === 0) return hasDoubt(other, IDENTITY);
  const consulted = (broken === undefined ? links : [broken]).flatMap(({ targets }) => targets);
  return [other, ...consulted].some((each) => hasDoubt(each, CONTENT));
}

function isNearError(object: KubeObject, path: FieldPath): boolean {
  const { corrected = [], unknown = [] } = errorsByObject.get(object) ?? {};
  const affected = [...corrected, ...unknown].map((each) => (isPartOfReference(each) ? each.slice(0, -1) : each));
  return affected.some((each) => isBelow(path, each)) || unknown.some((each) => isBelow(each, path));
}

/** The fields of a reference only make sense together, such as the kind beside a name. */
function isPartOfReference(path: FieldPath): boolean {
  return path.length > 2 && path.at(-3) !== 'containers' && REFERENCE.includes(path.at(-1));
}

function hasDoubt(object: KubeObject | undefined, { fields, parents }: Part): boolean {
  const touches = (path: FieldPath): boolean =>
    path.some((step) => fields.includes(step)) || parents.includes(path.findLast((step) => typeof step === 'string'));
  return object !== undefined && errorsByObject.get(object)?.unknown.some(touches) === true;
}
