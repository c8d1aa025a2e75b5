// Chooses the part of a name that "…" replaces. The state of the view has only whole names; they are shortened when
// they are drawn.
import type { Measure } from '../layout-types.ts';
import { firstThatFits, type Run, shortened } from '../paint/words.ts';

/** The three parts are the whole name. */
export interface ShortName {
  readonly start: string;
  /** Empty if the whole name is shown. */
  readonly leftOut: string;
  readonly end: string;
}

/** The hash of a ReplicaSet, or the time of a CronJob's run, before the random end of a pod's name. */
const hash = /(?<=[a-z0-9]-)[bcdf-hj-np-tv-xz0-9]{6,10}(?=-[bcdf-hj-np-tv-xz2456789]{5}\b)/g;

/** `web-7d9f8c6b5-x2kqp` becomes `web-…-x2kqp`. */
export function withShortNames(text: string): string {
  return text.replace(hash, '…');
}

/** Where a name is drawn. Inside its workload, the name of a pod may lose its start, because the workload says it. */
export type NamePlace = 'alone' | 'in-workload';

/** The start of a name, and the random end that the API server gave it. */
const GENERATED = /^(.+?)(?:-\u2026)?(-[bcdf-hj-np-tv-xz2456789]{5})$/;
const MIN_LETTERS = 3;
const MAX_LETTERS = 40;

/**
 * The forms of a name, the longest first: `web-65c4cf84c4-5g6g7`, `web-…-5g6g7`, and inside its workload `…-5g6g7`.
 * Elsewhere, the ellipsis of a pod's name grows into a long start: `checkou…-5g6g7`. If none fits, the whole name loses
 * its end.
 */
export function nameForms(name: string, place: NamePlace = 'alone'): readonly string[] {
  const usual = withShortNames(name);
  const forms = usual === name ? [name] : [name, usual];
  const lastDash = name.lastIndexOf('-');
  if (place === 'in-workload') return lastDash > 1 ? [...forms, `…${name.slice(lastDash)}`] : forms;
  const [, start = '', end] = GENERATED.exec(usual) ?? [];
  // The ellipsis must stand for something: the hash, or at least one letter.
  const longest = usual.includes('…') ? start.length : start.length - 1;
  for (let kept = Math.min(longest, MAX_LETTERS); kept >= MIN_LETTERS; kept--)
    forms.push(`${start.slice(0, kept)}…${end}`);
  return forms;
}

/** The longest form of the name in `run` that fits. Empty if not even "…" fits. */
export function fittedName(measure: Measure, run: Run, width: number, place: NamePlace = 'alone'): readonly Run[] {
  const forms = [...nameForms(run.text, place), ...formsWithOrdinal(run.text)].map((text) => [{ ...run, text }]);
  const whole = firstThatFits(measure, forms, width);
  return whole.length > 0 ? whole : shortened(measure, [run], width);
}

/** Only the ordinal tells the pods or claims of a StatefulSet apart, so it stays: `mongo-da…-0`. */
function formsWithOrdinal(name: string): readonly string[] {
  const [, start = '', end] = /^(.+)(-\d{1,3})$/.exec(name) ?? [];
  const longest = Math.min(start.length - 1, MAX_LETTERS);
  return Array.from({ length: longest - MIN_LETTERS + 1 }, (_, index) => `${start.slice(0, longest - index)}…${end}`);
}

const SHORT_KINDS: Readonly<Record<string, string>> = {
  PersistentVolumeClaim: 'Claim',
  PersistentVolume: 'Volume',
  HorizontalPodAutoscaler: 'Autoscaler',
};

export function shortKind(kind: string): string {
  return SHORT_KINDS[kind] ?? kind;
}

/** Each second piece is shown in the code font: a text in backticks, an address, or the generated name of a pod. */
export function splitAtCode(text: string): readonly string[] {
  return text.split(
    /(`[^`]+`|\b\d+\.\d+\.\d+\.\d+(?::\d+)?\b|\b[a-z0-9]+(?:-[a-z0-9]+)*-[bcdfghjklmnpqrstvwxz2456789]{5}\b)/,
  );
}

export function shortName(name: string): ShortName {
  const found = [...name.matchAll(hash)].at(-1);
  return found === undefined
    ? cut(name, name.length, name.length)
    : cut(name, found.index, found.index + found[0].length);
}

/** True if the user typed the name as the view shows it, with or without its "…". */
export function isShortFor(typed: string, name: string): boolean {
  return typed !== name && typed.replace(/(?:\u2026|\.{3})-/, '') === withShortNames(name).replace('…-', '');
}

function cut(name: string, from: number, to: number): ShortName {
  return { start: name.slice(0, from), leftOut: name.slice(from, to), end: name.slice(to) };
}
