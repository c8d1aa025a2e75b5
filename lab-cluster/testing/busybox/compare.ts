// Compares the results of scripts, and prints where they differ.
import type { Script, ScriptResult } from './script-files.ts';

export interface Comparison {
  readonly script: Script;
  readonly expected: ScriptResult;
  readonly found: ScriptResult;
}

export function isEqual({ expected, found }: Comparison): boolean {
  return hasSameOutput({ expected, found }) && expected.errors === found.errors;
}

export function hasSameOutput({ expected, found }: Pick<Comparison, 'expected' | 'found'>): boolean {
  return expected.output === found.output && expected.exitCode === found.exitCode;
}

/** The kind of a difference, so that many of one kind are seen as one. */
export function kindOf({ expected, found }: Comparison): string {
  if (found.exitCode === -1) return 'crashed';
  const kinds = [];
  if (expected.output !== found.output) kinds.push('output');
  if (expected.exitCode !== found.exitCode) kinds.push('exit code');
  if (expected.errors !== found.errors) kinds.push('errors');
  return kinds.join(', ');
}

export function printDifference(comparison: Comparison): string {
  const { script, expected, found } = comparison;
  const lines = [`DIFFERS ${script.topic}: ${script.title} (${kindOf(comparison)})`, ...indent('', script.text)];
  if (expected.output !== found.output)
    lines.push(...indent('busybox ', expected.output), ...indent('lab     ', found.output));
  if (expected.errors !== found.errors)
    lines.push(...indent('busybox! ', expected.errors), ...indent('lab!     ', found.errors));
  if (expected.exitCode !== found.exitCode)
    lines.push(`    exit code ${expected.exitCode}, in the lab ${found.exitCode}`);
  return lines.join('\n');
}

const MAX_LINES = 30;

function indent(label: string, text: string): readonly string[] {
  const lines = text.replace(/\n$/, '').split('\n');
  const shown = lines.slice(0, MAX_LINES).map((line) => `    ${label}${printable(line)}`);
  return lines.length > MAX_LINES ? [...shown, `    ${label}… ${lines.length - MAX_LINES} more lines`] : shown;
}

function printable(line: string): string {
  return line.replace(
    /[\0-\x08\x0b-\x1f\x7f-\xff]/g,
    (character) => `\\x${character.charCodeAt(0).toString(16).padStart(2, '0')}`,
  );
}
