// Collects the evidence of a cause: the objects and fields that its rule has named, with the values that may be shown.
import { keyOf, type KubeObject } from '../../api/shared/object/object.ts';
import { isBelow, type Path, valueAt } from '../../api/shared/schema/field-path.ts';
import { allAddressesOf } from '../../manifests/application/links/address-link.ts';
import { kindKeyOf } from '../../manifests/application/surroundings.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import type { ManifestPlace } from '../../pictures/inside/box-types.ts';
import { type CheckedField, objectIdentityOf } from './cause.ts';
import { repeatsValueOf, secretsNear } from './hidden-secrets.ts';
import { isPrivateField, looksPrivate } from './private-fields.ts';
import type { Facts, WhySource } from './question.ts';

interface Field {
  readonly object: KubeObject;
  readonly path: Path;
}

/** Each row of the screens carries its evidence, so it must stay small. */
const MAX_VALUE_CHARACTERS = 300;
/** These fields pass text to a program. Only the program knows whether it is a password. */
const PROGRAM_INPUT = /"(?:env|command|args|httpHeaders|filters)"/;
/** These fields are meant to be public, but some users keep a password in them anyway. */
const FREE_TEXT = /"(?:data|annotations)"/;
const PLAIN_ADDRESS = /^(?:\w+:\/\/)?[\w.-]+(?::\d+)?\/?$/;

/** `subject` is the object at which the cause was observed. It is always a part of the evidence. */
export function checkedFields(facts: Facts, subject: KubeObject, source: WhySource): readonly CheckedField[] {
  const { mistake, cited = [] } = facts;
  const named: readonly (Field | undefined)[] = [
    mistake,
    mistake?.note?.field,
    ...cited.map((place) => storedField(place, source)),
    mistake?.other && { object: mistake.other, path: [] },
    { object: subject, path: observedPath(facts, subject) },
  ];
  const fields: Field[] = [];
  for (const field of named.filter((each) => each !== undefined))
    if (!fields.some(({ object, path }) => object === field.object && isBelow(path, field.path))) fields.push(field);
  return fields.map((field) => withValue(field, source));
}

/** The path is empty if the rule has judged the state of the object, and no single field. */
function observedPath({ symptom, container = symptom?.container, field = [] }: Facts, subject: KubeObject): Path {
  const workload = workloadOf(subject);
  if (workload === undefined || field.length === 0) return [];
  if (container === undefined) return [...workload.path, 'spec', ...field];
  const placed = workload.containers.find((each) => each.container.name === container);
  return placed === undefined ? [] : [...placed.path, ...field];
}

function storedField({ object: address, path }: ManifestPlace, source: WhySource): Field | undefined {
  const [plural = '', first, second] = address.split('/');
  const object = source.list(plural, second && first).find((each) => `${plural}/${keyOf(each)}` === address);
  return object && { object, path };
}

function withValue({ object, path }: Field, source: WhySource): CheckedField {
  const field = { object: objectIdentityOf(object), path };
  if (path.length === 0) return field;
  const value = valueAt(object, path);
  if (value === undefined) return { ...field, omitted: 'unset' };
  if (JSON.stringify(value).length > MAX_VALUE_CHARACTERS) return { ...field, omitted: 'long' };
  return isPrivateValue(object, path, source) ? { ...field, omitted: 'private' } : { ...field, value };
}

/** The input of a program counts as private whatever its name is, unless it is only the address of a server. */
export function isPrivateValue(object: KubeObject, path: Path, source: WhySource): boolean {
  const value = valueAt(object, path);
  if (value === undefined) return false;
  const text = JSON.stringify(value);
  if (object.kind === 'Secret') return true;
  if (repeatsValueOf(secretsNear(object, source), path, value)) return !isPlainAddress({ object, path }, source);
  const field = JSON.stringify([path, value]);
  const isReference = path.includes('valueFrom') || (path.at(-1) === 'name' && path.at(-3) === 'env');
  if (PROGRAM_INPUT.test(field)) return !isReference && !isPlainAddress({ object, path }, source);
  const isCustom = kindKeyOf(object) !== object.kind;
  return (
    (isCustom || FREE_TEXT.test(field)) && (looksPrivate(`${path.at(-1)} ${text}`) || isPrivateField(object, path))
  );
}

function isPlainAddress({ object, path }: Field, source: WhySource): boolean {
  const [workload, value] = [workloadOf(object), valueAt(object, path)];
  if (workload === undefined || typeof value !== 'string' || !PLAIN_ADDRESS.test(value)) return false;
  const addresses = allAddressesOf(workload, source.application().around);
  return addresses.some(({ setting, use }) => use !== 'mention' && isBelow(path, setting.path));
}
