// Compose's variables: interpolation, and the syntax of .env files. A value that must stay out of Git never enters an
// interpolated text. The text gets a marker instead, so no later step can copy that value by accident.
import type { FilePlace } from '../project-types.ts';

/** A mistake in a Compose file or an env file. Its message never quotes the value of a variable. */
export class ComposeError extends Error {
  readonly place: Pick<FilePlace, 'path' | 'line'>;

  constructor(place: ComposeError['place'], reason: string) {
    super(reason);
    this.place = place;
  }
}

export interface PrivateValue {
  readonly name: string;
  /** The env file that sets it, or that should set it. */
  readonly file: string;
  /** Undefined if nothing sets it. */
  readonly value: string | undefined;
  /** What a teammate without that file would use: the default in the Compose file, or the value in .env.example. */
  readonly fallback?: string | undefined;
}

/** A marker is one character of Unicode's last plane for private use, so it survives any splitting of a text. */
const FIRST_MARKER = 0x10_00_00;
export const MARKERS = /[\u{100000}-\u{10FFFD}]/gu;
const MAX_MARKERS = 60_000;
const MAX_CHARACTERS = 200_000;

export class PrivateValues {
  /** The names in `${NAME:?message}` that nothing sets. Compose would refuse to start without them. */
  readonly required = new Set<string>();
  readonly #values: PrivateValue[] = [];
  readonly #indexes = new Map<string, number>();

  mark(value: PrivateValue): string {
    const id = JSON.stringify(value);
    const index = this.#indexes.get(id) ?? this.#values.push(value) - 1;
    this.#indexes.set(id, index);
    if (index >= MAX_MARKERS) throw new ComposeError({ path: value.file, line: 1 }, 'there are too many variables');
    return String.fromCodePoint(FIRST_MARKER + index);
  }

  in(text: string): readonly PrivateValue[] {
    return (text.match(MARKERS) ?? []).flatMap((marker) => this.of(marker) ?? []);
  }

  /** Undefined unless the whole text is one marker. */
  of(text: string): PrivateValue | undefined {
    return text.length === 2 ? this.#values[(text.codePointAt(0) ?? 0) - FIRST_MARKER] : undefined;
  }

  replace(text: string, textOf: (value: PrivateValue) => string): string {
    return text.replace(MARKERS, (marker) => {
      const value = this.of(marker);
      return value === undefined ? marker : textOf(value);
    });
  }

  /** The text as Compose reads it. It must not reach a report, or a file that Git would commit. */
  revealed(text: string): string {
    return this.replace(text, ({ value = '' }) => value);
  }

  /** The text with the fallback of each private value, or else with the placeholder `${NAME}`. */
  publicText(text: string): string {
    return this.replace(text, ({ name, fallback }) =>
      fallback === undefined ? `\${${name}}` : this.publicText(fallback),
    );
  }
}

export interface Scope {
  readonly privateValues: PrivateValues;
  get(name: string): string | undefined;
  /** The marker of a variable that nothing sets. */
  unset(name: string): string;
}

/** Simplified: `${NAME:?message}` is no error, because the user can fill the value in later. */
export function interpolate(text: string, scope: Scope, place: ComposeError['place']): string {
  const references = /\$(?:(\$)|([A-Za-z_]\w*)|\{)/g;
  let [result, end] = ['', 0];
  for (let found = references.exec(text); found !== null; found = references.exec(text)) {
    result += text.slice(end, found.index);
    end = references.lastIndex;
    if (found[0] === '${') {
      const close = closingBrace(text, end);
      result += substitute(close < 0 ? '' : text.slice(end, close), scope, place);
      end = references.lastIndex = close + 1;
    } else result += found[1] ?? substitute(found[2] ?? '', scope, place);
    if (result.length > MAX_CHARACTERS) throw new ComposeError(place, 'the variables make this value too long');
  }
  return result + text.slice(end);
}

function closingBrace(text: string, start: number): number {
  for (let [at, depth] = [start, 1]; at < text.length && depth < 50; at++) {
    if (text[at] === '{') depth++;
    if (text[at] === '}' && --depth === 0) return at;
  }
  return -1;
}

function substitute(inside: string, scope: Scope, place: ComposeError['place']): string {
  const [, name, colon, operator, operand = ''] = /^([A-Za-z_]\w*)(?:(:?)([-+?])(.*))?$/s.exec(inside) ?? [];
  if (name === undefined)
    throw new ComposeError(place, 'a variable must look like ${NAME} or ${NAME:-default}. For a dollar sign, write $$');
  const { privateValues } = scope;
  const value = scope.get(name);
  const isSet = value !== undefined && (colon !== ':' || privateValues.revealed(value) !== '');
  if (operator === '+') return isSet ? interpolate(operand, scope, place) : '';
  if (operator === '?' && value === undefined) privateValues.required.add(name);
  if (operator !== '-') return value ?? scope.unset(name);
  const fallback = interpolate(operand, scope, place);
  const hidden = privateValues.of(value ?? '');
  if (!isSet) return fallback;
  return hidden === undefined ? value : privateValues.mark({ ...hidden, fallback });
}

export interface Assignment {
  readonly name: string;
  readonly line: number;
  /** Interpolates the value. The result is undefined for a bare name that the scope doesn't have. */
  valueIn(scope: Scope): string | undefined;
}

const ASSIGNMENT =
  /(?:export[ \t]+)?([\w.[\]-]+)[ \t]*(?:[=:][ \t]*(?:"((?:\\[^]|[^"\\])*)"|'((?:\\[^]|[^'\\])*)'|(?!["'])(.*))|$)/my;
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', $: '$$', '"': '"', '\\': '\\' };

/** Models the package dotenv of compose-go. With `isRaw`, quotes and dollar signs mean nothing. */
export function readEnvFile(path: string, text: string, isRaw = false): readonly Assignment[] {
  const assignments: Assignment[] = [];
  const gap = /(?:\s|#.*)*/y;
  const syntax = isRaw ? /([^\s=]+)(?:=()()(.*))?/y : ASSIGNMENT;
  for (let [at, line] = [0, 1]; ;) {
    gap.lastIndex = at;
    line += (gap.exec(text)?.[0] ?? '').split('\n').length - 1;
    if (gap.lastIndex >= text.length) return assignments;
    syntax.lastIndex = gap.lastIndex;
    const place = { path, line };
    const [whole = '', name, double, single, plain] = syntax.exec(text) ?? [];
    if (name === undefined) throw new ComposeError(place, 'a line must look like NAME=value, and close its quotes');
    const valueIn = (scope: Scope): string | undefined => {
      if (isRaw) return plain ?? scope.get(name);
      if (single !== undefined) return single.replaceAll("\\'", "'");
      const written =
        double?.replace(/\\(.)/g, (all, letter) => ESCAPES[letter] ?? all) ?? plain?.split(' #')[0]?.trim();
      return written === undefined ? scope.get(name) : interpolate(written, scope, place);
    };
    assignments.push({ name, line, valueIn });
    [at, line] = [syntax.lastIndex, line + whole.split('\n').length - 1];
  }
}
