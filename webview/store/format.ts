// Formats numbers, durations, verbs and names.
import type { Micros } from '../../lab-cluster/index.ts';
import { clockText } from '../protocol.ts';

/** Narrow, and no line breaks at it. */
const thinSpace = '\u202f';

/** 18204 → "18 204" with a thin space. */
export function count(value: number): string {
  const digits = String(Math.trunc(value));
  return digits.replace(/\B(?=(\d{3})+(?!\d))/g, thinSpace);
}

/** A duration: "40 ms", "2.16 s", "2 m 10 s", "1 h 5 m". */
export function span(us: Micros): string {
  const ms = us / 1000;
  if (ms < 1) {
    return `${Math.round(us)} µs`;
  }
  if (ms < 1000) {
    return `${ms < 10 ? trim(ms.toFixed(1)) : Math.round(ms)} ms`;
  }
  const seconds = ms / 1000;
  if (seconds < 60) {
    return `${trim(seconds.toFixed(2))} s`;
  }
  const whole = Math.round(seconds);
  return whole < 3600
    ? `${Math.floor(whole / 60)} m ${String(whole % 60).padStart(2, '0')} s`
    : `${Math.floor(whole / 3600)} h ${Math.floor(whole / 60) % 60} m`;
}

function trim(text: string): string {
  return text.replace(/\.?0+$/, '');
}

/** Adds a full stop if there is none. */
export function sentence(text: string): string {
  return text === '' || /[.!?]”?$/.test(text) ? text : `${text}.`;
}

/** Programs whose names begin with a small letter, also at the start of a sentence. */
const smallNames: ReadonlySet<string> = new Set([
  'kubectl',
  'kubelab',
  'etcdctl',
  'kubeadm',
  'kubelet',
  'etcd',
  'containerd',
  'iptables',
]);

/** Begins with a capital letter, unless the first word is a name in one of `objects`. */
export function begun(text: string, objects: readonly string[]): string {
  const first = /^[a-z]+(?=[\s,:;]|$)/.exec(text)?.[0] ?? '';
  const isName =
    smallNames.has(first) ||
    (first !== 'status' && objects.some((object) => object.split('/').slice(1, 3).includes(first)));
  return first === '' || isName ? text : text.slice(0, 1).toUpperCase() + text.slice(1);
}

/** For two or more. The noun is between two asterisks. */
export function allWorkloads(amount: number): string {
  return amount === 2 ? 'Both **workloads**' : `All **${amount} workloads**`;
}

/** `0:32`, `5:00`, `1:02:03`. */
export function minutes(us: Micros): string {
  return clockText(Math.max(0, us))
    .replace(/^00:/, '')
    .replace(/^0(?=\d)/, '');
}

/** It reaches 0:00 only at the deadline. */
export function countdown(us: Micros): string {
  return minutes(us + 999_999);
}

/** The percentage of `part` in `whole`, as an integer. */
export function percent(part: number, whole: number): number {
  return whole <= 0 ? 0 : Math.round((part / whole) * 100);
}

/** `1 pod`, `3 pods`. */
export function plural(amount: number, noun: string): string {
  return `${count(amount)} ${noun}${amount === 1 ? '' : 's'}`;
}

/** `no pods`, `1 pod`, `3 pods`. */
export function someOrNo(amount: number, noun: string): string {
  return amount === 0 ? `no ${noun}s` : plural(amount, noun);
}

/** The last part of `plural/namespace/name`. */
export function nameOf(object: string): string {
  return object.slice(object.lastIndexOf('/') + 1);
}

/** Says what a fork does before the user does it. */
export function forkMeans(revision: number, head: number): string {
  const later = Math.max(0, head - revision);
  return `The cluster goes back to revision ${count(revision)} and continues from there. A bookmark keeps the current timeline${later === 0 ? '' : `, with its ${plural(later, 'later revision')}`}.`;
}
