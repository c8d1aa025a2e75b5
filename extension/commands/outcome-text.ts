// Formats the message about applied or deleted objects: short, with the first error in the words of Kubernetes. Pure.
import type { Outcome } from '../../lab-cluster/clients/kubectl/apply.ts';

/** A message names this many objects. The output channel has all of them. */
const maxQuoted = 3;
/** Longer errors, such as those that quote a whole object, keep only their beginning and their end. */
const maxReason = 160;

export function outcomeText(outcomes: readonly Outcome[]): string {
  const lines = outcomes.flatMap(shortLines).filter((line) => !line.startsWith('Warning: '));
  const more = lines.length > maxQuoted ? ` … and ${lines.length - maxQuoted} more` : '';
  return `${lines.slice(0, maxQuoted).join(' · ')}${more}`;
}

function shortLines({ lines, status }: Outcome): readonly string[] {
  const [, head] = /^(.*? is invalid): /s.exec(lines[0] ?? '') ?? [];
  const causes = [...new Set((status?.details?.causes ?? []).map(({ field, message }) => (field ? `${field}: ${message}` : message)))];
  const [first, ...others] = causes;
  if (head === undefined || first === undefined) return lines.map((line) => withoutMiddle(line, 2 * maxReason));
  const more = others.length === 0 ? '' : ` (and ${others.length} more ${others.length === 1 ? 'reason' : 'reasons'})`;
  return [`${head}: ${withoutMiddle(first, maxReason)}${more}`];
}

function withoutMiddle(text: string, max: number): string {
  if (text.length <= max) return text;
  const end = Math.floor(max / 3);
  return `${text.slice(0, max - end).trimEnd()} … ${text.slice(-end).trimStart()}`;
}
