// The fields that an applied configuration contains. Models structured-merge-diff/typed ToFieldSet and
// Set.EnsureNamedFieldsAreMembers.
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { type FieldSet, isLeaf, isMember, LEAF, nodeOf, SELF } from './field-set.ts';
import { elementOf } from './list-items.ts';
import { type ListType, type MergeType, typeOfField } from './merge-type.ts';
import { fieldElement } from './path-element.ts';

type Fields = Readonly<Record<string, unknown>>;

/** Contains every leaf and every list item. An apply does not own the containers around them. */
export function toFieldSet(type: MergeType, value: unknown): FieldSet | undefined {
  switch (type.form) {
    case 'whole':
    case 'atomic':
      return LEAF;
    case 'struct':
      return isPlainObject(value)
        ? ofFields(
            value,
            (name) => type.fields[name]?.type,
            () => false,
          )
        : undefined;
    case 'map':
      return isPlainObject(value)
        ? ofFields(
            value,
            () => type.item,
            () => true,
          )
        : undefined;
    case 'list':
      return Array.isArray(value) ? ofItems(type, value) : undefined;
    case 'object':
      if (!isPlainObject(value)) return value === null ? undefined : LEAF;
      return ofFields(
        value,
        (name) => typeOfField(type, name),
        (name) => !type.fields.has(name),
      );
  }
}

function ofFields(
  fields: Fields,
  typeOf: (name: string) => MergeType | undefined,
  isEntry: (name: string) => boolean,
): FieldSet | undefined {
  const children: Record<string, FieldSet> = {};
  for (const name of Object.keys(fields)) {
    const value = fields[name];
    const type = typeOf(name);
    if (type === undefined || value === undefined) continue;
    const inner = toFieldSet(type, value);
    const isEmpty = value === null || (isPlainObject(value) && isLeaf(value as FieldSet));
    const set = isEntry(name) || isEmpty ? asMember(inner) : inner;
    if (set !== undefined) children[fieldElement(name)] = set;
  }
  return isLeaf(children) ? undefined : nodeOf(children);
}

function ofItems(type: ListType, items: readonly unknown[]): FieldSet | undefined {
  const children: Record<string, FieldSet> = {};
  for (const item of items) {
    const element = elementOf(type, item);
    if (typeof element !== 'string') continue;
    // Items with the same key cannot be distinguished, so they are one member.
    children[element] = children[element] === undefined ? asMember(toFieldSet(type.item, item)) : LEAF;
  }
  return isLeaf(children) ? undefined : nodeOf(children);
}

function asMember(set: FieldSet | undefined): FieldSet {
  return set === undefined ? LEAF : isMember(set) ? set : nodeOf({ [SELF]: LEAF, ...set });
}

/** Returns the set with each struct field as a member if anything below it is one. */
export function withNamedFields(type: MergeType, set: FieldSet | undefined): FieldSet | undefined {
  if (set === undefined) return undefined;
  const children: Record<string, FieldSet> = {};
  for (const element of Object.keys(set)) {
    const child = set[element] as FieldSet;
    const inner = typeAt(type, element);
    const named = inner === undefined || isLeaf(child) ? child : (withNamedFields(inner, child) as FieldSet);
    const isDeclared =
      type.form === 'object' ? type.fields.has(element.slice(2)) : type.form === 'struct' && inner !== undefined;
    children[element] = isDeclared ? asMember(named) : named;
  }
  return nodeOf(children);
}

/** The type of the value at a path element. */
export function typeAt(type: MergeType, element: string): MergeType | undefined {
  switch (type.form) {
    case 'struct':
      return element.startsWith('f:') ? type.fields[element.slice(2)]?.type : undefined;
    case 'map':
    case 'list':
      return type.item;
    case 'object':
      return element.startsWith('f:') ? typeOfField(type, element.slice(2)) : undefined;
    case 'whole':
    case 'atomic':
      return undefined;
  }
}
