// Masks what differs between two runs of a real server, sorts what comes in any order, and lists the remaining
// differences.
import { deepEqual } from '../../api/shared/object/equal-and-clone.ts';
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import type { Headers } from './recording.ts';

/** The lengths depend on masked values, and the HTTP server chooses how it frames a body. */
const IGNORED_HEADER = /^(?:date|content-length|transfer-encoding|connection|keep-alive|x-kubernetes-pf-.*)$/;
const RANDOM_UID = /(?!00000000-)[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g;
const VERSION =
  /(resourceVersion\\*"?: ?\\*"|Resource Version: +|too old resource version: \d+ \(|in (?:record|precondition) \()\d+/g;
const AGE = /^(?:\d+[smhdy])+$/;
const AGE_COLUMN = /(?<= {2})(?:\d+[smhdy])+(?: {2,}|$)/gm;
const SEVERAL_PARTS = /: \[.*, .*\]|\d+ conflicts:|^\* /ms;
const CONTEXT = 60;
const SHOWN = 300;

export class Masks {
  readonly #time: RegExp;
  readonly #generated: RegExp;

  /** Times count as equal if they are on one of the `days`. `prefixes` are those of generated names. */
  constructor(days: readonly string[], prefixes: readonly string[]) {
    this.#time = new RegExp(`(?:${days.join('|')})T\\d\\d:\\d\\d:\\d\\d(?:\\.\\d+)?Z`, 'g');
    this.#generated = new RegExp(`\\b(${[...prefixes, 'kube-api-access-'].join('|')})[bcdf-hj-np-tv-z24-9]{5}\\b`, 'g');
  }

  text(text: string): string {
    return text
      .replace(RANDOM_UID, '<uid>')
      .replace(this.#time, '<time>')
      .replace(VERSION, '$1<version>')
      .replace(/\b[0-9A-F]{64,128}\b/g, '<hash>')
      .replace(this.#generated, '$1<generated>');
  }

  /** The output of kubectl. */
  output(text: string): string {
    return this.text(text).replace(AGE_COLUMN, '<age>');
  }

  /** The Audit-Id of a response is left out, because the HTTP server adds it. */
  headers(headers: Headers, of: 'request' | 'response'): Readonly<Record<string, unknown>> {
    const entries = Object.entries(headers).map(([name, value]) => [name.toLowerCase(), [value].flat()] as const);
    return Object.fromEntries(
      entries
        .filter(([name]) => !IGNORED_HEADER.test(name) && (of === 'request' || name !== 'audit-id'))
        .map(([name, values]) => {
          if (name === 'last-modified') return [name, '<time>'];
          // HTTP defines a repeated header as equal to a list with commas.
          return [name, name === 'warning' ? this.json(values) : this.text(values.join(', '))];
        }),
    );
  }

  json(value: unknown, key = ''): unknown {
    if (typeof value === 'string') return this.#string(value, key);
    if (Array.isArray(value)) return this.#list(value, key);
    if (!isPlainObject(value)) return value;
    return Object.fromEntries(
      Object.entries(value).map(([name, part]) => [name.replace(RANDOM_UID, '<uid>'), this.json(part, name)]),
    );
  }

  #string(text: string, key: string): string {
    if (key === 'resourceVersion' && /^\d+$/.test(text)) return '<version>';
    if (key === 'continue' && text !== '') return '<token>';
    if (key.startsWith('clusterIP') && /^[\d.]+$/.test(text)) return '<address>';
    return key === 'cells' && AGE.test(text) ? '<age>' : this.text(text);
  }

  #list(list: readonly unknown[], key: string): readonly unknown[] {
    const items = list.map((item) => this.json(item, key));
    if (key === 'causes') return sortedBy(items, ['field', 'message', 'reason']);
    if (key === 'resources' && items.every(isPlainObject)) return sortedBy(items, ['name', 'resource']);
    // Entries are sorted by their second, which differs from run to run. So a list that has this order is compared in
    // another one.
    const isByTime = key === 'managedFields' && deepEqual(list, sortedBy(list, ['operation', 'time']));
    return isByTime ? sortedBy(items, ['operation', 'manager', 'apiVersion', 'subresource']) : items;
  }
}

export function sortedBy<T>(items: readonly T[], keys: readonly string[]): readonly T[] {
  const textOf = (item: T): string => JSON.stringify(keys.map((key) => (isPlainObject(item) ? item[key] : undefined)));
  return items.toSorted((left, right) => Number(textOf(left) > textOf(right)) - Number(textOf(left) < textOf(right)));
}

/** A text for each place at which two masked values differ. */
export function differencesAt(path: string, recorded: unknown, ours: unknown): string[] {
  if (deepEqual(recorded, ours)) return [];
  if (isPlainObject(recorded) && isPlainObject(ours))
    return [...new Set([...Object.keys(recorded), ...Object.keys(ours)])].flatMap((key) =>
      differencesAt(`${path}.${key}`, recorded[key], ours[key]),
    );
  if (Array.isArray(recorded) && Array.isArray(ours) && recorded.length === ours.length)
    return recorded.flatMap((item, index) => differencesAt(`${path}[${index}]`, item, ours[index]));
  if (typeof recorded === 'string' && typeof ours === 'string' && hasSameParts(recorded, ours)) return [];
  const counts =
    Array.isArray(recorded) && Array.isArray(ours) ? ` (${recorded.length} recorded, ${ours.length} ours)` : '';
  const [theirs = 'nothing', mine = 'nothing'] = [recorded, ours].map(
    (value) => JSON.stringify(value) as string | undefined,
  );
  let same = 0;
  while (same < theirs.length && theirs[same] === mine[same]) same++;
  const from = Math.max(0, same - CONTEXT);
  const shown = (text: string): string =>
    `${from > 0 ? '…' : ''}${text.slice(from, from + SHOWN)}${text.length > from + SHOWN ? '…' : ''}`;
  const gap = theirs.length + mine.length > CONTEXT ? '\n    ' : ' ';
  return [`${path}${counts}:${gap}real ${shown(theirs)}${gap}ours ${shown(mine)}`];
}

/** A message may list its errors or conflicts in any order. */
function hasSameParts(recorded: string, ours: string): boolean {
  const partsOf = (text: string): readonly string[] => text.split(/: \[|\]$|, |\n|(?<=conflicts:) /m).toSorted();
  return SEVERAL_PARTS.test(recorded) && deepEqual(partsOf(recorded), partsOf(ours));
}
