// Builds the phrases of cards, and shortens names and messages to fit them.
import type { Catalog } from '../../api/catalog.ts';
import { counted } from '../../base/text/phrases.ts';
import type { EvidenceCell, Phrase } from '../../pictures/flow-types.ts';
import { targetOf } from '../view-model/titles.ts';
import { sentenceText } from '../../pictures/sequence/texts.ts';

/** A template whose values may be phrases. */
export function say(texts: TemplateStringsArray, ...values: readonly (string | number | Phrase)[]): Phrase {
  const parts: Phrase[number][] = [];
  for (const value of texts.flatMap((text, index) => [text, values[index] ?? ''].flat())) {
    const last = parts.at(-1);
    if (typeof value === 'object') parts.push(value);
    else if (typeof last === 'string') parts[parts.length - 1] = `${last}${value}`;
    else if (value !== '') parts.push(String(value));
  }
  return parts;
}

export function strong(text: string): Phrase {
  return [{ strong: text }];
}

export function code(text: string): Phrase {
  return [{ code: text }];
}

export function cell(title: string, value: string | Phrase, mark?: EvidenceCell['mark']): EvidenceCell {
  return { title, value: say`${value}`, ...(mark !== undefined && { mark }) };
}

export function countCell(title: string, count: number, noun: string): EvidenceCell {
  return { title, count, value: [count === 1 ? noun : `${noun}s`] };
}

/** Shortens the hashes in generated names: `web-…-x2kqp`, `pvc-f928…`. */
export function shortNames(text: string): string {
  return text
    .replace(/-[bcdf4-9]{8,10}(-[a-z0-9]{5})\b/g, '-…$1')
    .replace(/\b([0-9a-f]{4})(?:[0-9a-f]{4}-[0-9a-f-]{27}|[0-9a-f]{28,})\b/g, '$1…')
    .replace(/(?<![\w-])default\//g, '');
}

/**
 * A text without the given names, generated names and measurements. Acts fold only if their descriptions have the same
 * shape.
 */
export function shapeOf(text: string, names: readonly string[]): string {
  return text
    .replace(/\b[\d.]+ ?(?:m?s|[KMG]i?B?)\b/g, '#')
    .replace(/\w(?:[\w.\u2026-]*\w)?/g, (word) => (names.includes(word) || /[.-].*\d/.test(word) ? '#' : word));
}

/** Cuts a long text, at the end of a word if possible. */
export function brief(text: string, most = 64): string {
  const short = shortNames(text);
  return short.length <= most ? short : `${short.slice(0, most - 1).replace(/[,:;]? \S{0,15}$/, '')}…`;
}

/** The short name of an object without a subresource. */
export function nameOf(object: string): string {
  return brief(object.slice(object.lastIndexOf('/') + 1), 40);
}

export function kindOf(object: string, catalog: Catalog): string {
  const kind = catalog.kindOfCollection(targetOf(object, catalog).plural)?.kind ?? 'object';
  return kind === 'Pod' ? 'pod' : kind;
}

/** `Deployment web`, or only the kind if the name is still to be generated. */
export function titleOf(object: string, catalog: Catalog): string {
  const { plural, name } = targetOf(object, catalog);
  if (catalog.kindOfCollection(plural) === undefined) return brief(object, 40);
  return name === '' || name.endsWith('*') ? kindOf(object, catalog) : `${kindOf(object, catalog)} ${nameOf(name)}`;
}

/** `pod web`, `3 pods` or `5 objects`. */
export function titleOfAll(objects: readonly string[], catalog: Catalog): string {
  const [first = '', ...others] = distinct(objects);
  if (others.length === 0) return titleOf(first, catalog);
  const plurals = distinct(objects.map((object) => targetOf(object, catalog).plural));
  const kind = plurals.length === 1 ? kindOf(first, catalog) : 'object';
  return counted(others.length + 1, kind).replace(/([^aeiou])ys$/, '$1ies');
}

export function wordCount(phrase: Phrase): number {
  return sentenceText(phrase).split(' ').length;
}

export function distinct<T>(values: readonly T[]): T[] {
  return [...new Set(values)];
}

export function durationText(us: number): string {
  return us < 99_500 ? `${Math.round(us / 1000)} ms` : `${(us / 1_000_000).toFixed(us < 10_000_000 ? 1 : 0)} s`;
}
