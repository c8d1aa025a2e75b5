// Formats the message about applied or deleted objects: short, with the first error in the words of Kubernetes. Pure.
import type { Outcome } from '../../../lab-cluster/clients/kubectl/apply.ts';
import { refText } from '../../../lab-cluster/clients/kubectl/resources.ts';
import type { Verdicts } from '../../../lab-cluster/index.ts';
import { adviceSentence, safe } from '../../../lab-cluster/base/text/repair-harm.ts';

/** A message names this many objects. The output channel has all of them. */
const maxQuoted = 3;
/** Longer errors, such as those that quote a whole object, keep only their beginning and their end. */
const maxReason = 160;

export function outcomeText(outcomes: readonly Outcome[]): string {
  // What has not changed is left out first.
  const rank = ({ change }: Outcome): number => Number(outcomes.length > maxQuoted && change === 'unchanged');
  const lines = outcomes
    .toSorted((a, b) => rank(a) - rank(b))
    .flatMap(shortLines)
    .filter((line) => !line.startsWith('Warning: '));
  const more = lines.length > maxQuoted ? ` … and ${lines.length - maxQuoted} more` : '';
  return `${lines.slice(0, maxQuoted).join(' · ')}${more}`;
}

export function countAccepted(outcomes: readonly Outcome[]): number {
  return outcomes.filter(({ ok, ref }) => ok && ref !== undefined).length;
}

/**
 * The message for the status bar if the server accepted all objects. Only objects without a problem or an assumption
 * get the tick.
 */
export function acceptedText(
  outcomes: readonly Outcome[],
  verdicts?: Verdicts,
  text = outcomeText(outcomes),
  tick = '$(check)',
): string {
  const applied = new Set(outcomes.flatMap(({ ref }) => (ref === undefined ? [] : [refText(ref)])));
  const isApplied = ({ object }: { readonly object: string }): boolean => applied.has(object);
  // The status bar cuts the end off, so the verdict comes first.
  // What the pods show is from before this Apply, which may repair it.
  const problem = verdicts?.problems.find((row) => isApplied(row) && row.note === undefined);
  if (problem !== undefined) return `$(warning) ${problem.title} ${problem.state} · ${text}`;
  const [first, ...others] = verdicts?.assumptions.filter(isApplied) ?? [];
  if (verdicts?.problems.some(isApplied) === true) return `$(sync) ${text}`;
  if (first === undefined) return `${tick} ${text}`;
  return `≈ ${first.title}${others.length === 0 ? ' is' : ` and ${others.length} more are`} only assumed to work · ${text}`;
}

function shortLines({ lines, status }: Outcome): readonly string[] {
  const [, head] = /^(.*? is invalid): /s.exec(lines[0] ?? '') ?? [];
  const causes = [
    ...new Set((status?.details?.causes ?? []).map(({ field, message }) => (field ? `${field}: ${message}` : message))),
  ];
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

/** An error of kubectl or helm that fits on the card. The output channel has all of it. */
export function shortError(message: string): string {
  const [, kind, name] = /(\w+) "([^"]+)" in namespace "[^"]*" exists and cannot be imported/.exec(message) ?? [];
  if (name !== undefined)
    return `${kind} ${name} already exists, and is not part of this release. ${adviceSentence(safe('Choose another release name or namespace'))}`;
  // The card has the place of a template's error already, and little room.
  const reason = message
    .replace(/^error: /i, '')
    .replace(/^(?:\S+:\d+:\d+\s+executing "[^"]*" at <(.*)>:\s+(?:error calling \w+:\s+)?)+/, '`$1`: ');
  return withoutMiddle(reason, 2 * maxReason);
}
