// The last step of every report. A user may have pasted a Secret's value into another manifest, where nothing tells its
// origin, so this hides each value that can be nothing else. Text that does come from a Secret has lost all values
// before, in hidden-secrets.ts.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { HIDDEN, valuesIn } from './hidden-secrets.ts';

/** These fields are not sentences. Programs carry them out, or find places in them, so a gap would do harm. */
const UNSHOWN_FIELDS: ReadonlySet<string> = new Set([
  'acceptWith',
  'added',
  'edits',
  'excerpt',
  'file',
  'instant',
  'path',
  'remedy',
  'root',
]);
/**
 * A value that stands in one of these fields of another object is still private, because it may have been copied or
 * logged.
 */
const FREE_TEXT_FIELDS: ReadonlySet<string> = new Set([
  'annotations',
  'args',
  'command',
  'data',
  'managedFields',
  'status',
  'value',
]);
/** The name of an object or an image, or a label or a port. */
const NAME = /^[\w./:@-]+$/;
/** A shorter value, or one like `ready` or `8080`, may be a part of our own sentence. */
const MIN_CHARACTERS = 4;
const ORDINARY_WORD = /^(?:[a-z]{1,12}|[A-Z][a-z]{1,11}|\d{1,5})$/;

/**
 * Returns the report itself if it has no such value. `secrets` may have objects of any kind. `listOthers` is called
 * only if a value is found: one that is also the name, label, image or port of such an object is public, and a gap in
 * its place would give it away.
 */
export function withoutSecrets<Report>(
  report: Report,
  secrets: readonly KubeObject[],
  listOthers = () => secrets,
): Report {
  const values = [...new Set(valuesIn(secrets))].filter(isDistinctive).sort((a, b) => b.length - a.length);
  if (values.length === 0) return report;
  let publicTexts: readonly string[] | undefined;
  const isPublic = (value: string): boolean => {
    // A Secret often has the address of the application's own Ingress.
    const name = value.replace(/^https?:\/\/([^/]+)\/?$/, '$1');
    return (publicTexts ??= listOthers().flatMap(publicTextsOf)).some((text) => text.includes(name));
  };
  const hide = (text: string): string =>
    values.reduce((rest, value) => {
      const shown = withoutValue(rest, value);
      return shown === rest || isPublic(value) ? rest : shown;
    }, text);
  return mapTexts(report, hide) as Report;
}

function isDistinctive(value: string): boolean {
  return value.length >= MIN_CHARACTERS && !ORDINARY_WORD.test(value);
}

function withoutValue(text: string, value: string): string {
  if (!text.includes(value.slice(0, MIN_CHARACTERS))) return text;
  const parts = text.replaceAll(value, HIDDEN).split('…');
  return parts.map((part, index) => (index < parts.length - 1 ? withoutCutValue(part, value) : part)).join('…');
}

/** For a text that was shortened in the middle of the value. */
function withoutCutValue(text: string, value: string): string {
  for (let length = Math.min(text.length, value.length); length >= 2 * MIN_CHARACTERS; length--)
    if (text.endsWith(value.slice(0, length))) return text.slice(0, -length) + HIDDEN;
  return text;
}

function publicTextsOf(object: KubeObject): readonly string[] {
  if (object.kind === 'Event') return [];
  if (object.kind === 'Secret') return [object.metadata.name];
  const textsIn = (node: unknown): readonly string[] => {
    if (typeof node !== 'object' || node === null) return [String(node)];
    return Object.entries(node).flatMap(([name, child]) => (FREE_TEXT_FIELDS.has(name) ? [] : textsIn(child)));
  };
  return textsIn(object).filter((text) => NAME.test(text));
}

function mapField(name: string, value: unknown, change: (text: string) => string): unknown {
  if (UNSHOWN_FIELDS.has(name)) return value;
  const changed = mapTexts(value, change);
  // The key of a need is both shown and written into the config, so it must be whole or absent.
  return name === 'need' && typeof value === 'string' && changed !== value ? undefined : changed;
}

/** Copies only the parts that change. */
function mapTexts(node: unknown, change: (text: string) => string): unknown {
  if (typeof node === 'string') return change(node);
  if (!Array.isArray(node) && !isPlainObject(node)) return node;
  const before = Object.entries(node);
  const after = before.map(([name, child]) => [name, mapField(name, child, change)] as const);
  if (after.every(([, child], index) => Object.is(child, before[index]?.[1]))) return node;
  return Array.isArray(node) ? after.map(([, child]) => child) : Object.fromEntries(after);
}
