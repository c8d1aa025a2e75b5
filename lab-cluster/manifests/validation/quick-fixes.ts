// Proposes corrections for the API server's findings: missing fields, values of a wrong type, selectors that do not
// match. Pure.
import { isCollection, isScalar } from 'yaml';
import { placeInSchema } from '../../api/custom/schema/lookup.ts';
import { fieldAt, type Typed, fieldsAt } from '../../api/field-lookup.ts';
import type { ManifestProblem } from '../../api/manifest-problem.ts';
import { encodeBase64 } from '../../base/text/base64.ts';
import type { FieldFacts } from '../../api/shared/schema/schema-lookup.ts';
import { isMap, type JsonMap, stringAt, valueAt } from '../../clients/kubectl/values.ts';
import type { YamlDocument } from '../../clients/kubectl/yaml-documents.ts';
import { exampleValue } from './assist/custom-examples.ts';
import { dotted, entriesAt, itemPaths, kindOf, nameOf, podPathOf } from './assist/known-objects.ts';
import { referenceAt } from './assist/references.ts';
import { usualValues } from './assist/usual-values.ts';
import { allowedValues } from './explain/intents.ts';
import type { Mistake } from './explain/mistake-types.ts';
import { validName } from './explain/name-sentences.ts';
import { isWrongType } from './explain/shapes.ts';
import { type FieldPath, placeOf } from './field-ranges.ts';
import type { Fix } from './manifest-types.ts';
import type { Rewrites } from './rewrite/rewrites.ts';
import { removeField, setField } from './yaml-edits.ts';

/** A field and its corrected value. */
interface Correction extends Pick<Fix, 'title' | 'isCertain'> {
  readonly path: FieldPath;
  readonly value: unknown;
}

/** `value`: the parsed document. */
export function quickFixes(
  text: string,
  document: YamlDocument,
  value: unknown,
  { finding, intent, kind: type }: Mistake,
  rewrites: Rewrites,
): readonly Fix[] {
  const root = finding.path[0] === 'items' ? finding.path.slice(0, 2) : [];
  const object = valueAt(value, root);
  if (!isMap(object)) return [];
  if (finding.reason === 'UnknownField') {
    // Where the meaning is known, a removal would lose what the author wanted.
    const isSurplus =
      (intent.type === 'unknown' && !isPastedObject(value, finding.path)) ||
      (intent.type === 'foreign' && intent.isSurplus === true) ||
      (intent.type === 'move' && valueAt(value, finding.path) === null);
    const change = isSurplus ? removeField(text, document, finding.path) : undefined;
    return change === undefined
      ? []
      : [{ title: `Remove \`${finding.path.at(-1)}\``, changes: [change], isLastResort: true }];
  }
  const { node } = placeOf(document, finding.path);
  // `1.10` is the number 1.1, but its author means the text.
  const written = isScalar(node) ? node.source : undefined;
  return corrections(type, object, { ...finding, path: finding.path.slice(root.length) }, written).flatMap(
    ({ path, value: corrected, ...fix }) => {
      const whole = [...root, ...path];
      const place = placeOf(document, whole);
      const kept =
        place.complete && isCollection(place.node) && place.node.flow !== true
          ? rewrites.replacement(fix.title, whole, corrected)
          : [];
      if (kept.length > 0) return kept;
      // A claim requests only storage, so another key holds the size.
      const [misspelt] =
        !place.complete && dotted(path).endsWith('.requests.storage') ? entriesAt(object, path.slice(0, -1)) : [];
      const key = misspelt && placeOf(document, [...whole.slice(0, -1), misspelt[0]]).key;
      if (key !== undefined) return [{ title: 'Change to `storage`', changes: [{ ...key, text: 'storage' }] }];
      const isItem = place.complete && typeof path.at(-1) === 'number' && typeof corrected === 'string';
      const change =
        isItem && place.value
          ? { ...place.value, text: JSON.stringify(corrected) }
          : setField(text, document, whole, corrected);
      return change === undefined ? [] : [{ ...fix, changes: [change] }];
    },
  );
}

/** A block of several values is more than a stray field. So is each part of a manifest that was pasted into another. */
function isPastedObject(value: unknown, path: FieldPath): boolean {
  const count = (inner: unknown): number =>
    typeof inner === 'object' && inner !== null
      ? Object.values(inner).reduce((sum: number, each) => sum + count(each), 0)
      : 1;
  const parent = path.slice(0, -1);
  const isNested = parent.length > (path[0] === 'items' ? 2 : 0);
  const isPart = isNested && ['kind', 'metadata'].every((key) => valueAt(value, [...parent, key]) !== undefined);
  return isPart || count(valueAt(value, path)) > 2;
}

function corrections(
  type: Typed,
  object: JsonMap,
  finding: ManifestProblem,
  written: string | undefined,
): readonly Correction[] {
  const { path, reason, message, suggestion } = finding;
  if (message.includes('`selector` does not match template `labels`')) return selectorCorrections(object);
  if (reason !== 'Malformed' && isWrongType(finding)) return typeCorrections(type, object, path, written);
  const [plural, group] = [stringAt(valueAt(object, ['spec', 'names']), 'plural'), stringAt(object['spec'], 'group')];
  if (message.endsWith('spec.names.plural+"."+spec.group'))
    return plural && group ? [changeTo(path, `${plural}.${group}`)] : [];
  if (reason === 'FieldValueNotFound' && dotted(path).endsWith('.volumeMounts.name'))
    return mountCorrections(object, path);
  const value = valueAt(object, path);
  if (value === undefined || value === null)
    return reason.startsWith('FieldValue') ? additions(type, object, path, reason, message) : [];
  const [, limit] = /should be (?:less|greater) than or equal to (\S+)$/.exec(message) ?? [];
  if (limit !== undefined) return [changeTo(path, Number(limit))];
  if (typeof value !== 'string') return [];
  if (message.includes('illegal base64'))
    return [{ title: 'Encode the value as base64', path, value: encodeBase64(value) }];
  // A variable that was not filled is not a misspelt name.
  const name = message.includes(JSON.stringify(value)) && !value.includes('${') ? validName(value, message) : undefined;
  if (name !== undefined) return [changeTo(path, name)];
  if (/^\d+$/.test(value) && path.at(-1) !== 'name' && /at least one letter|percent string/.test(message))
    return [changeTo(path, Number(value))];
  // The usual value comes first.
  const allowed = allowedValues(message).toSorted((a, b) => Number(b === suggestion) - Number(a === suggestion));
  return allowed.slice(0, MAX_CHOICES).map((word) => changeTo(path, word));
}

const MAX_CHOICES = 6;

function changeTo(path: FieldPath, value: string | number | boolean): Correction {
  return { title: `Change to \`${value}\``, path, value };
}

function selectorCorrections(object: JsonMap): readonly Correction[] {
  const selectorPath = ['spec', 'selector', ...(kindOf(object) === 'ReplicationController' ? [] : ['matchLabels'])];
  const labelsPath = ['spec', 'template', 'metadata', 'labels'];
  const [selector, labels] = [entriesAt(object, selectorPath), entriesAt(object, labelsPath)];
  const toTemplate = {
    title: 'Give the template the labels of the selector',
    path: labelsPath,
    value: Object.fromEntries([...labels, ...selector]),
  };
  const shared = labels.filter(([key]) => selector.some(([other]) => other === key));
  const toSelector = {
    title: 'Select the labels of the template',
    path: selectorPath,
    value: Object.fromEntries(shared.length > 0 ? shared : labels),
  };
  return selector.length === 0 ? [] : labels.length === 0 ? [toTemplate] : [toTemplate, toSelector];
}

function typeCorrections(
  kind: Typed,
  object: JsonMap,
  path: FieldPath,
  written: string | undefined,
): readonly Correction[] {
  const field = fieldAt(kind, path);
  const value = valueAt(object, path);
  if (field === undefined) return [];
  // For an item of a list or map, the facts are those of the whole field.
  const type = path.at(-1) === field.name ? field.type : field.type.replace(/^\[\]|^map\[string\]/, '');
  const isEmpty = isMap(value) && Object.keys(value).length === 0;
  if (type.startsWith('[]') && isEmpty) return [{ title: 'Make it a list', path, value: [] }];
  if (type.startsWith('[]'))
    return field.hasFields === isMap(value) ? [{ title: 'Make it a list', path, value: [value] }] : [];
  if (Array.isArray(value)) {
    const items: readonly unknown[] = value;
    const isMergeable = (field.hasFields || type.startsWith('map[')) && items.length > 0 && items.every(isMap);
    const entries = isMergeable ? items.flatMap((item) => entriesAt(item, [])) : [];
    const merged = Object.fromEntries(entries);
    return isMergeable && Object.keys(merged).length === entries.length
      ? [{ title: 'Remove the dashes', path, value: merged }]
      : [];
  }
  // In quotes, `1234` is valid base64, but of other bytes.
  if (written !== undefined && kindOf(object) === 'Secret' && path[0] === 'data' && path.length === 2)
    return [{ title: 'Encode the value as base64', path, value: encodeBase64(written) }];
  const shown = kindOf(object) === 'Secret' ? 'the value' : `\`${written}\``;
  return written !== undefined && type === 'string'
    ? [{ title: `Put ${shown} in quotes`, path, value: written, isCertain: true }]
    : [];
}

function mountCorrections(object: JsonMap, path: FieldPath): readonly Correction[] {
  const name = valueAt(object, path);
  const volumes = [...(podPathOf(object) ?? []), 'spec', 'volumes'];
  const present = itemPaths(object, volumes).map((item) => valueAt(object, item));
  const others = referenceAt(object, path)?.targetsIn(object) ?? [];
  // The server also misses a volume that exists but is invalid. That volume has its own problem.
  if (typeof name !== 'string' || others.some(({ value }) => value === name)) return [];
  return [
    ...others.slice(0, 5).map(({ value }) => changeTo(path, value)),
    { title: `Add an empty volume \`${name}\``, path: volumes, value: [...present, { name, emptyDir: {} }] },
  ];
}

/** The server may name a missing field as invalid, because it reads it as 0 or as its default. */
function additions(
  type: Typed,
  object: JsonMap,
  path: FieldPath,
  reason: string,
  message: string,
): readonly Correction[] {
  const field = fieldAt(type, path);
  const name = path.at(-1);
  // `resources[storage]` stands for `resources.requests.storage`.
  if (type.custom === undefined && dotted(path).endsWith('resources.storage')) {
    return [{ title: 'Add `storage: 1Gi`', path: [...path.slice(0, -1), 'requests', 'storage'], value: '1Gi' }];
  }
  if (field === undefined || field.name !== name) return [];
  // The other types need a path.
  if (type.kind === 'Ingress' && name === 'pathType' && !valueAt(object, [...path.slice(0, -1), 'path']))
    return [{ title: 'Add `pathType: ImplementationSpecific`', path, value: 'ImplementationSpecific' }];
  const allowed = allowedValues(message).slice(0, MAX_CHOICES);
  if (allowed.length === 0 && reason !== 'FieldValueRequired' && !field.required) return [];
  const place = type.custom && placeInSchema(type.custom.schema, path);
  const isChoice = type.kind === 'CustomResourceDefinition' && (name === 'type' || name === 'scope');
  const words = isChoice ? usualValues(type.kind, dotted(path)) : allowed;
  const example = (): unknown =>
    place !== undefined && 'node' in place ? exampleValue(place.node) : exampleOf(type, object, path, field);
  const values = words.length > 0 && !field.isList ? words : [example()];
  return values.map((value) => ({
    title: `Add \`${name}${typeof value === 'string' || typeof value === 'number' ? `: ${value}` : ''}\``,
    path,
    value,
  }));
}

/** The end of a field's path → a value that the server accepts. */
const EXAMPLES: readonly (readonly [RegExp, unknown])[] = [
  [/\.image$/, 'nginx:1.27'],
  [/^spec\.ports$/, [{ port: 80 }]],
  [/[pP]ort$/, 80],
  [/\.accessModes$/, ['ReadWriteOnce']],
  [/\.capacity$/, { storage: '1Gi' }],
  [/\.schedule$/, '*/5 * * * *'],
  [/\.pathType$/, 'Prefix'],
  [/\.(?:mountPath|hostPath\.path)$/, '/data'],
  [/\.verbs$/, ['get', 'list']],
  [/^rules\.resources$/, ['pods']],
  [/\.openAPIV3Schema$/, { type: 'object', 'x-kubernetes-preserve-unknown-fields': true }],
  [/\.openAPIV3Schema\..*\.items$/, { type: 'string' }],
  [/\.conversionReviewVersions$/, ['v1']],
];

export function knownExample(path: FieldPath): unknown {
  return EXAMPLES.find(([pattern]) => pattern.test(dotted(path)))?.[1];
}

/** A value for a missing field, with the required fields inside it. The user then adapts it. */
function exampleOf(type: Typed, object: JsonMap, path: FieldPath, field: FieldFacts): unknown {
  const name = dotted(path);
  const known = knownExample(path);
  if (known !== undefined) return known;
  if (name.endsWith('.resources.limits'))
    return Object.fromEntries(
      entriesAt(object, [...path.slice(0, -1), 'requests']).filter(([key]) => /\/|^hugepages-/.test(key)),
    );
  if (field.name === 'namespace') return stringAt(object['metadata'], 'namespace') ?? 'default';
  const own = nameOf(object) || 'example';
  const labels = valueAt(object, ['spec', 'template', 'metadata', 'labels']) ?? { app: own };
  if (name === 'spec.selector') return field.hasFields ? { matchLabels: labels } : labels;
  if (field.name === 'name' && itemPaths(object, path.slice(0, -2)).length > 1)
    return `${own}-${Number(path.at(-2)) + 1}`;
  const inner = field.isList ? [...path, 0] : path;
  const required = field.hasFields
    ? fieldsAt(type, inner)
        .filter((one) => one.required)
        .reverse()
    : [];
  const word = field.values[0] ?? usualValues(kindOf(object), name)[0] ?? own;
  const scalar = field.type.includes('integer')
    ? 1
    : field.type === 'boolean'
      ? false
      : field.type.startsWith('map[')
        ? {}
        : word;
  const value = field.hasFields
    ? Object.fromEntries(required.map((one) => [one.name, exampleOf(type, object, [...inner, one.name], one)]))
    : scalar;
  return field.isList ? [value] : value;
}
