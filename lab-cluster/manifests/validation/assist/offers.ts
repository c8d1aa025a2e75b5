// The type of a completion, and the completions for values: kinds, enumerations, images, and the names of things that
// exist. Pure.
import { type CatalogFor, groupOf } from '../../../api/custom/catalog-for.ts';
import type { Kind } from '../../../api/kind.ts';
import type { Typed } from '../../../api/field-lookup.ts';
import { describeField } from '../../../api/describe-field.ts';
import { isBuiltInGroup, usualApiVersion } from '../../../clients/kubectl/resources.ts';
import { stringAt, valueAt } from '../../../clients/kubectl/values.ts';
import type { FieldPath } from '../field-ranges.ts';
import type { TextChange } from '../manifest-types.ts';
import { scalarText } from '../yaml-edits.ts';
import type { Cursor } from './cursor.ts';
import { defaultsIn } from './defaults.ts';
import { dotted, kindOf, nameOf } from './known-objects.ts';
import { type FoundTarget, labelsReference, referenceAt } from './references.ts';
import { type Surroundings, targetsOf } from './surroundings.ts';
import { usualValues } from './usual-values.ts';

export interface Offer {
  readonly name: string;
  readonly type: 'field' | 'value' | 'reference' | 'kind' | 'snippet';
  readonly detail: string;
  readonly documentation?: string;
  /** Replaces the word at the cursor. For a snippet it has placeholders. */
  readonly insert: string;
  /** A change elsewhere in the document that belongs to the offer. */
  readonly also?: TextChange;
}

/** A cursor in a manifest of a known type. */
export interface Question {
  readonly text: string;
  readonly cursor: Cursor;
  readonly type: Typed & Pick<Kind, 'setDefaults'>;
  readonly around: Surroundings;
}

/** The values of `kind` or `apiVersion`. Choosing a kind also writes its apiVersion. */
export function typeOffers(cursor: Cursor, catalogFor: CatalogFor): readonly Offer[] {
  const { object, path } = cursor;
  const [kind, apiVersion] = [stringAt(object, 'kind'), stringAt(object, 'apiVersion')];
  const { kinds } = catalogFor();
  if (path[0] === 'apiVersion') {
    const versions = kinds.filter((one) => kind === undefined || one.kind === kind).map((one) => one.apiVersion);
    const usual = usualApiVersion(kind ?? 'Pod');
    return [...(usual === undefined ? [] : [usual]), ...versions].map((name) => ({
      name,
      type: 'value',
      detail: '',
      insert: name,
    }));
  }
  const group = groupOf(apiVersion ?? '');
  const fitting = kinds.filter((one) => one.apiVersion === apiVersion);
  const isUsual = (one: Kind): boolean => one.custom?.isPreferred ?? one.apiVersion === usualApiVersion(one.kind);
  const others =
    cursor.isInList && fitting.length > 0
      ? []
      : kinds.filter((one) => isUsual(one) && (isBuiltInGroup(group) || one.group === group));
  return [...fitting, ...others].map((one) => {
    const also = one.apiVersion === apiVersion ? undefined : versionChange(cursor, one.apiVersion);
    const documentation = describeField(one, [])?.description ?? '';
    return {
      name: one.kind,
      type: 'kind',
      detail: one.apiVersion,
      documentation,
      insert: one.kind,
      ...(also !== undefined && { also }),
    };
  });
}

function versionChange({ segment, word, lead }: Cursor, apiVersion: string): TextChange | undefined {
  if (!lead.startsWith('kind:')) return undefined;
  const line = /^apiVersion:[^\r\n#]*?(?= +#|\r?$)/m.exec(segment.text);
  if (line === null)
    return { start: word.start - lead.length, end: word.start - lead.length, text: `apiVersion: ${apiVersion}\n` };
  // The segment lacks the word at the cursor.
  const start = segment.start + line.index + (segment.start + line.index > word.start ? word.end - word.start : 0);
  return { start, end: start + line[0].length, text: `apiVersion: ${apiVersion}` };
}

/** `path` is that of the value. */
export function valueOffers(question: Question, path: FieldPath): readonly Offer[] {
  const { text, cursor, type, around } = question;
  const field = describeField(type, path);
  if (field === undefined) return [];
  const name = dotted(path);
  if (name.endsWith('ontainers.image')) return imageOffers(question);
  const fallback = defaultsIn(type, cursor.object, path.slice(0, -1)).get(String(path.at(-1)));
  const reference = referenceAt(cursor.object, path);
  const typed = (word: string): string | number | boolean =>
    /(?:integer|number|boolean)(?: or string)?$/.test(field.type) && /^(?:-?\d+(?:\.\d+)?|true|false)$/.test(word)
      ? JSON.parse(word)
      : word;
  const words = [
    ...(field.values.length > 0 ? field.values.map(typed) : usualValues(type.kind, name)),
    ...(field.type === 'boolean' ? [true, false] : []),
    ...(typeof fallback === 'string' || typeof fallback === 'number' ? [fallback] : []),
  ];
  return [
    ...(reference === undefined ? [] : targetsOf(reference, cursor.object, text, around)).map((found) =>
      targetOffer(cursor, found),
    ),
    ...labelOffers(question, path),
    ...words.map((word) => valueOffer(cursor, word, word === fallback ? 'default' : '')),
  ];
}

/** The values of a label in a selector, and the keys and values in `matchExpressions`. */
function labelOffers({ text, cursor, type, around }: Question, path: FieldPath): readonly Offer[] {
  const { object } = cursor;
  const expressions = path.lastIndexOf('matchExpressions');
  const isInMap = describeField(type, path.slice(0, -1))?.type === 'map[string]string';
  const reference = expressions >= 0 || isInMap ? labelsReference(object, path.slice(0, expressions)) : undefined;
  const labels = reference === undefined ? [] : targetsOf(reference, object, text, around);
  const part = expressions < 0 ? 'values' : path[expressions + 2];
  if (part === 'key') return labels.map((found) => targetOffer(cursor, { ...found, value: found.label ?? '' }));
  const key = expressions < 0 ? path.at(-1) : valueAt(object, [...path.slice(0, expressions + 2), 'key']);
  return part === 'values'
    ? labels.filter(({ label }) => label === key).map((found) => targetOffer(cursor, found))
    : [];
}

/** Each image with its newest tag. After a colon, all tags of that image. */
function imageOffers({ text, cursor, around }: Question): readonly Offer[] {
  const typed = text.slice(cursor.word.start, cursor.word.end);
  const others = text.slice(0, cursor.word.start) + text.slice(cursor.word.end);
  const written = [...others.matchAll(/\bimage: *["']?([\w][\w./:@-]*)/g)].map((match) => match[1] ?? '');
  const known = around.knownImages().flatMap(({ name, tags }) => {
    if (typed.startsWith(`${name}:`)) return [...tags, 'latest'].map((tag) => `${name}:${tag}`);
    return [tags[0] === undefined ? name : `${name}:${tags[0]}`];
  });
  return [
    ...written.map((image) => valueOffer(cursor, image, 'this file')),
    ...around.images().map((image) => valueOffer(cursor, image, 'image of the workspace')),
    ...known.map((image) => valueOffer(cursor, image, 'known image')),
  ];
}

function valueOffer({ lead }: Cursor, value: string | number | boolean, detail: string): Offer {
  return {
    name: value === '' ? '""' : String(value),
    type: 'value',
    detail,
    insert: /["']$/.test(lead) ? String(value) : scalarText(value),
  };
}

function targetOffer(cursor: Cursor, found: FoundTarget): Offer {
  return { ...valueOffer(cursor, found.value, originOf(found)), type: 'reference' };
}

/** For example `ConfigMap settings, in the cluster`. */
export function originOf({ source, value }: FoundTarget): string {
  if (source === undefined) return 'in this manifest';
  const file = source.written?.file;
  const place =
    source.written === undefined
      ? 'the cluster'
      : file === undefined
        ? 'this file'
        : decodeURIComponent(file.replace(/.*\//, ''));
  const name = nameOf(source.object);
  return `${kindOf(source.object)}${name === value ? '' : ` ${name}`}, in ${place}`;
}
