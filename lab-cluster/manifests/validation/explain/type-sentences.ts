// Explains a value of the wrong type: a list for a map, a number for a string, or a text that is not a quantity.
import { fieldAt, fieldsAt, formAt } from '../../../api/field-lookup.ts';
import { listed } from '../../../base/text/phrases.ts';
import { isMap, valueAt } from '../../../clients/kubectl/values.ts';
import { entriesAt } from '../assist/known-objects.ts';
import type { FieldPath } from '../field-ranges.ts';
import type { Mistake } from './mistake-types.ts';
import { couldBeAt, hasField, scalarTypeAt } from './shapes.ts';
import { choices, code, faultAndRepair, lastKey, subjectOf } from './words.ts';
import { commandItems } from '../command-items.ts';

const TYPE_WORDS: Readonly<Record<string, string>> = {
  string: 'a string',
  integer: 'a whole number',
  number: 'a number',
  boolean: '`true` or `false`',
  'integer or string': 'a whole number or a string',
  quantity: 'a quantity',
  base64: 'base64 text',
  time: 'a time such as `2025-01-31T12:00:00Z`',
};

export const FOREIGN_COMMENT = /(?<=^| )(?:\/\/|<-+|<=+)/;
export const COMMENT_ADVICE = 'Start the comment in this line with `#`. YAML has no other comments.';

/**
 * Undefined unless the value has a part that another tool or the reader of a tutorial should have replaced or removed.
 */
export function placeholderSentence(value: unknown, wanted: string): string | undefined {
  if (typeof value === 'string' && value.search(FOREIGN_COMMENT) > 0) return COMMENT_ADVICE;
  if (typeof value === 'string' && /^[\u201c\u201d\u2018\u2019]/.test(value))
    return 'Replace the curly quotes with straight ones: `"`.';
  const found =
    typeof value === 'string'
      ? /\$\{[^}]{1,80}\}|\$\(\w+\)|\$[A-Za-z_]\w+|<[\w .-]+>|\{\{.{1,80}?\}\}|__[A-Z_]+__/.exec(value)
      : null;
  return found === null
    ? undefined
    : `Replace the placeholder ${code(found[0], 28)} with ${wanted}. kubectl does not fill it in.`;
}

export function typeSentence(mistake: Mistake, source: string | undefined): string {
  const { kind, object, path, intent } = mistake;
  const [value, form, subject] = [valueAt(object, path), formAt(kind, path), subjectOf(path)];
  if (value === null) return `${subject} is empty. Fill it in, or remove it.`;
  if (intent.type === 'rename')
    return faultAndRepair(`${subject} cannot have these fields.`, `Write ${code(intent.name)}.`);
  if (form === 'map' && typeof value === 'string' && /[=:]\S+ \S+[=:]/.test(value.slice(0, 500)))
    return 'Write each entry as `key: value`, with a colon and a space.';
  if (form === 'list') return listSentence(mistake, value);
  if (form !== 'map' && form !== 'struct') return scalarSentence(mistake, value, source);
  const first: unknown = Array.isArray(value) ? value[0] : value;
  if (!Array.isArray(value))
    return faultAndRepair(`${subject} must be a map.`, `Write ${mapExample(mistake, path, value)}.`);
  const fault = `${subject} is a map, not a list.`;
  if (value.length === 0) return faultAndRepair(fault, 'Write `{}`.');
  if (!isMap(first)) return faultAndRepair(fault, `Write ${mapExample(mistake, path, first)}.`);
  if (intent.type === 'replace')
    return faultAndRepair(fault, value.length === 1 ? 'Remove the dash.' : 'Remove the dashes.');
  return faultAndRepair(
    fault,
    form === 'map' ? 'Write each entry as `key: value`, without a dash.' : 'Keep one item, without its dash.',
  );
}

function listSentence(mistake: Mistake, value: unknown): string {
  const { kind, path, intent } = mistake;
  const [fault, item] = [`${subjectOf(path)} must be a list.`, [...path, 0]];
  if (isMap(value)) {
    const [key, inner] = Object.entries(value)[0] ?? [];
    if (key === undefined) return faultAndRepair(fault, 'Write `[]`.');
    if (intent.type === 'replace' || hasField(kind, item, key))
      return faultAndRepair(fault, `Start its item with a dash: ${code(`- ${key}:`)}.`);
    if (hasField(kind, item, 'name') && hasField(kind, item, 'value') && typeof inner !== 'object')
      return faultAndRepair(fault, `Write each entry like ${code(`- {name: ${key}, value: "…"}`)}.`);
    const required = fieldsAt(kind, item).flatMap((field) => (field.required ? [code(field.name)] : []));
    if (required.length > 0 && !hasField(kind, item, 'name'))
      return faultAndRepair(fault, `Write items with ${listed(required)} instead of ${code(key)}.`);
    return faultAndRepair(
      fault,
      `Start each item with a dash${hasField(kind, item, 'name') ? `, as in ${code(`- name: ${key}`)}` : ''}.`,
    );
  }
  if (formAt(kind, item) !== 'scalar')
    return faultAndRepair(fault, `Write ${mapExample(mistake, item, value)} below it.`);
  const isText = scalarTypeAt(kind, item) === 'string';
  const words = commandItems(mistake.object, path, String(value));
  const list = `[${words.map((word) => (isText ? JSON.stringify(word) : word)).join(', ')}]`;
  return faultAndRepair(
    fault,
    list.length > 50 ? 'Put each item on its own line, after a dash.' : `Write ${code(list)}.`,
  );
}

/** How a single value would be written as the map at `path`. */
function mapExample({ kind }: Mistake, path: FieldPath, value: unknown): string {
  const written = (inner: string): string =>
    code(typeof path.at(-1) === 'number' ? `- ${inner}` : `${lastKey(path)}: ${inner}`);
  const one = (entry: string): string => written(typeof path.at(-1) === 'number' ? entry : `{${entry}}`);
  const text = typeof value === 'object' || kind.kind === 'Secret' ? '…' : String(value as string);
  const [, key, rest] = /^([A-Za-z][\w./-]*) ?[=:] ?(\S*)$/.exec(text) ?? [];
  if (key !== undefined && hasField(kind, path, 'value') && !hasField(kind, path, key))
    return written(`{name: ${key}, value: "${rest}"}`);
  if (key !== undefined && formAt(kind, [...path, key]) !== undefined) return one(`${key}: ${rest}`);
  if (hasField(kind, path, 'matchLabels')) return one(`matchLabels: {${key ?? 'app'}: ${rest ?? text}}`);
  const [, outer, inner] = /^(\d+):(\d+)$/.exec(text) ?? [];
  if (inner !== undefined && lastKey(path) === 'ports')
    return hasField(kind, path, 'targetPort')
      ? written(`{port: ${outer}, targetPort: ${inner}}`)
      : one(`containerPort: ${inner}`);
  if (text === '' || text === '{}') return written('{}');
  if (formAt(kind, path) === 'map')
    return one(`${/^(?:labels|matchLabels|selector)$/.test(lastKey(path)) ? 'app' : 'key'}: ${text}`);
  if (text.startsWith('/') && hasField(kind, path, 'path'))
    return one(`path: ${text}${hasField(kind, path, 'port') ? ', port: …' : ''}`);
  const fields = fieldsAt(kind, path);
  const fitting = fields.filter(({ name, hasFields }) => !hasFields && couldBeAt(kind, [...path, name], value));
  const field =
    fitting.find(({ values }) => values.length > 0) ?? fitting.find(({ name }) => name === 'name') ?? fitting[0];
  if (field !== undefined) return one(`${field.name}: ${field.isList ? `[${text}]` : text}`);
  return fields.length === 0
    ? one('key: value')
    : `fields such as ${choices(fields.slice(0, 3).map(({ name }) => name))}`;
}

function scalarSentence(mistake: Mistake, value: unknown, source: string | undefined): string {
  const { kind, path, intent } = mistake;
  const type = scalarTypeAt(kind, path);
  const wanted = TYPE_WORDS[type] ?? (type.startsWith('JSONSchema') ? 'a schema' : 'a string');
  const fault = `${subjectOf(path)} must be ${wanted}.`;
  if (typeof value === 'object') return nestedSentence(mistake, value, wanted);
  // The values of a Secret stay out of the sentence, which may end up in the log of a CI job.
  if (type === 'base64')
    return `This value is not base64. Encode it${kind.kind === 'Secret' ? ', or move it to `stringData` as a string' : ''}.`;
  const text = source ?? String(value as string);
  const allowed = fieldAt(kind, path)?.values ?? [];
  if (allowed.length > 0 && !allowed.includes(text)) return `${subjectOf(path)} must be ${choices(allowed)}.`;
  if (type === 'string')
    return faultAndRepair(fault, `Put the value in quotes${kind.kind === 'Secret' ? '' : `: ${code(`"${text}"`)}`}.`);
  const placeholder = placeholderSentence(value, wanted);
  if (placeholder !== undefined) return placeholder;
  if (type === 'quantity') {
    const example = lastKey(path).endsWith('cpu')
      ? 'a value such as `500m` or `2`'
      : 'a value such as `128Mi` or `1Gi`';
    return faultAndRepair(
      `${code(text, 24)} is not a quantity.`,
      `Write ${intent.type === 'replace' ? code(intent.value) : example}.`,
    );
  }
  if (intent.type === 'replace') {
    const isQuoted = typeof value === 'string' && /^(?:-?[\d.]+|true|false)$/i.test(text);
    return faultAndRepair(
      fault,
      isQuoted ? `Write ${code(text.toLowerCase())} without quotes.` : `Write ${code(intent.value)}.`,
    );
  }
  if (Number.isInteger(value) && type.startsWith('integer'))
    return `${code(text)} is out of range. Write a number closer to 0.`;
  if (path.at(-1) === 'number' && hasField(kind, path.slice(0, -1), 'name'))
    return faultAndRepair(fault, `Write ${code(`name: ${text}`)}.`);
  return `${subjectOf(path)} must be ${wanted}, not ${code(text, 24)}.`;
}

/** A list or a map stands where a single value belongs. */
function nestedSentence({ kind, path, intent }: Mistake, value: unknown, wanted: string): string {
  const fault = `${subjectOf(path)} must be ${wanted}, not a ${Array.isArray(value) ? 'list' : 'map'}.`;
  const [isItem, entries] = [typeof path.at(-1) === 'number', entriesAt(value, [])];
  const [key = '', inner] = entries[0] ?? [];
  const plain = (single: unknown): string =>
    `Write ${code(`${isItem ? '-' : `${lastKey(path)}:`} ${String(single)}`)}.`;
  if (path.at(-1) === 'matchExpressions')
    return 'This selector has no `matchExpressions`. List the labels directly, as `key: value`.';
  if (/^(?:data|stringData|annotations)$/.test(String(path.at(-2))) || path.at(-1) === 'value')
    return faultAndRepair(fault, 'Quote the value, or indent it below a `|`.');
  if (intent.type === 'replace') return faultAndRepair(fault, plain(intent.value));
  if (Array.isArray(value))
    return faultAndRepair(fault, isItem ? 'Make its items part of the outer list.' : 'Write a single value.');
  if (isItem && /^(?:command|args)$/.test(lastKey(path)))
    return 'Put this item in quotes. Its colon makes YAML read it as a map.';
  if (entries.length === 1 && inner === null)
    return faultAndRepair(fault, `Write ${code(key, 30)} or its value, without braces or a colon.`);
  if (formAt(kind, path.slice(0, -1)) === 'map')
    return faultAndRepair(fault, 'Write `key: value` pairs, without nesting.');
  return faultAndRepair(
    fault,
    entries.length === 1 && typeof inner !== 'object' ? plain(inner) : 'Write a single value.',
  );
}
