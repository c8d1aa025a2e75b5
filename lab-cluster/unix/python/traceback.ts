// Prints exceptions that no `except` has handled, as Python does it.
import { type Place, type PyError, tracebackOf } from './errors.ts';
import type { SyntaxFailure } from './tokens.ts';
import { qualified, type Runtime, textOf } from './text.ts';
import { Instance, type Value } from './values.ts';

/** The source of each file, for the lines that a traceback shows. */
export type Sources = ReadonlyMap<string, string>;

const CAUSE = '\nThe above exception was the direct cause of the following exception:\n\n';
const CONTEXT = '\nDuring handling of the above exception, another exception occurred:\n\n';
const MAX_LINES = 30;

export function describeError(run: Runtime, error: PyError, sources: Sources): string {
  return describe(run, error.value, error.places, sources);
}

function describe(run: Runtime, value: Instance, places: readonly Place[], sources: Sources, depth = 0): string {
  const cause = value.attributes.get('__cause__');
  const before = cause === undefined ? value.attributes.get('__context__') : cause;
  const first =
    before instanceof Instance && depth < 5
      ? describe(run, before, tracebackOf(before), sources, depth + 1) + (cause === undefined ? CONTEXT : CAUSE)
      : '';
  const lines = places.map((place) => describePlace(place, sources));
  const shown =
    lines.length <= MAX_LINES
      ? lines
      : [...lines.slice(0, 3), `  [Previous line repeated ${lines.length - 6} more times]\n`, ...lines.slice(-3)];
  return `${first}Traceback (most recent call last):\n${shown.join('')}${lastLine(run, value)}`;
}

/** `ValueError: invalid literal` */
export function lastLine(run: Runtime, value: Instance): string {
  const name = qualified(value.type).replace(/^__main__\./, '');
  const text = textOf(run, value);
  return text === '' ? `${name}\n` : `${name}: ${text}\n`;
}

function describePlace({ file, function: name, at, mark }: Place, sources: Sources): string {
  const line = sources.get(file)?.split('\n')[at.line - 1];
  const head = `  File "${file}", line ${at.line}, in ${name}\n`;
  if (line === undefined || line.trim() === '') return head;
  const indent = line.length - line.trimStart().length;
  const text = line.trim();
  const marks = at.endLine === at.line ? marksFor(line, at.column, at.endColumn, mark) : '';
  return `${head}    ${text}\n${marks === '' ? '' : `    ${marks.slice(indent)}\n`}`;
}

/** Marks the part of a line that failed, unless it is the whole line. */
function marksFor(line: string, start: number, end: number, mark: Place['mark']): string {
  const [before, after] = [line.slice(0, start), line.slice(end)];
  const isCall = mark !== undefined && line[mark.column] === '(';
  const isWhole = after.trim() === '' && (before.trim() === '' || (isCall && /^\s*(?:return|[^=]*=)\s*$/.test(before)));
  if (isWhole && (mark === undefined || before.trim() !== '')) return '';
  const inner = mark === undefined ? { column: start, endColumn: end } : mark;
  return (
    ' '.repeat(start) +
    '~'.repeat(Math.max(0, inner.column - start)) +
    '^'.repeat(inner.endColumn - inner.column) +
    '~'.repeat(Math.max(0, end - inner.endColumn))
  );
}

export function describeSyntaxError({ message, at, kind }: SyntaxFailure, file: string, source: string): string {
  const line = source.split('\n')[at.line - 1] ?? '';
  const indent = line.length - line.trimStart().length;
  const width = at.endLine === at.line ? Math.max(1, at.endColumn - at.column) : 1;
  const marks = `${' '.repeat(Math.max(0, at.column - indent))}${'^'.repeat(width)}`;
  const shown =
    line.trim() === ''
      ? ''
      : `    ${line.trim()}\n${kind === 'IndentationError' && message === 'unexpected indent' ? '' : `    ${marks}\n`}`;
  return `  File "${file}", line ${at.line}\n${shown}${kind}: ${message}\n`;
}

export function isExit(error: PyError): boolean {
  return error.value.type.name === 'SystemExit';
}

/** What `sys.exit` was given, as an exit code and a message. */
export function exitOf(run: Runtime, value: Instance): { readonly code: number; readonly message: string } {
  const given: Value = (value.attributes.get('args') as { items?: readonly Value[] } | undefined)?.items?.[0] ?? null;
  if (given === null) return { code: 0, message: '' };
  if (typeof given === 'bigint' || typeof given === 'boolean') return { code: Number(given) & 255, message: '' };
  return { code: 1, message: `${textOf(run, given)}\n` };
}
