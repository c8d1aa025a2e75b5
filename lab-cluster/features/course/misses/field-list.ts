// Writes the fields that a missed goal has read. A long list loses its paths, then its absent fields, but no value that
// the learner set.
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { listed } from '../../../base/text/phrases.ts';
import { shownValue } from './shown.ts';

/** The value of an absent field is null. */
export type Field = readonly [path: string, value: unknown];

/** About two lines of the lesson pane. */
const SHORT_CHARACTERS = 64;
const PATH_TO_POD = /^spec\.(?:jobTemplate\.spec\.)?(?:template\.spec\.)?(?:containers\[0\]\.)?/;

export function fieldList(fields: readonly Field[]): string {
  const named = fields.map(([path, value]): Field => [path.replace(PATH_TO_POD, ''), value]);
  const present = named.map(([path, value]): Field => [path, presentPart(value)]).filter(([, value]) => value !== null);
  const texts = [fields, named, present]
    .filter((list) => list.length > 0)
    .map((list) => listed([...new Set(list.map(([path, value]) => shownValue({ [path]: value })))]));
  return texts.find((text) => text.length <= SHORT_CHARACTERS) ?? texts.at(-1) ?? '';
}

/** Null if nothing is set. An empty map stays, because an empty selector has a meaning. */
function presentPart(value: unknown): unknown {
  if (Array.isArray(value)) {
    // So does an empty rule of a NetworkPolicy, so an item without any of the fields says what it lacks.
    const items = value.filter((item) => !isInjected(item)).map((item) => presentPart(item) ?? item);
    return items.length === 0 ? null : items;
  }
  if (!isPlainObject(value) || Object.keys(value).length === 0) return value;
  const entries = Object.entries(value)
    .map(([key, inner]): Field => [key, presentPart(inner)])
    .filter(([, inner]) => inner !== null);
  return entries.length === 0 ? null : Object.fromEntries(entries);
}

/** The API server adds this volume and its mount to each pod. */
function isInjected(item: unknown): boolean {
  const name = isPlainObject(item) ? item['name'] : item;
  return typeof name === 'string' && name.startsWith('kube-api-access-');
}
