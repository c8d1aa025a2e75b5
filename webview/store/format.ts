// Formats numbers, durations, verbs and names.
import type { Micros } from '../../lab-cluster/index.ts';
import { kindWord } from './kind-words.ts';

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
const smallNames: ReadonlySet<string> = new Set(['kubectl', 'kubeadm', 'kubelet', 'etcd', 'containerd', 'iptables']);

/** Begins with a capital letter, unless the first word is a name in one of `objects`. */
export function begun(text: string, objects: readonly string[]): string {
  const first = /^[a-z]+(?=[\s,:;]|$)/.exec(text)?.[0] ?? '';
  const isName = smallNames.has(first) || (first !== 'status' && objects.some((object) => object.split('/').slice(1, 3).includes(first)));
  return first === '' || isName ? text : text.slice(0, 1).toUpperCase() + text.slice(1);
}

/** For two or more. The noun is between two asterisks. */
export function allWorkloads(amount: number): string {
  return amount === 2 ? 'Both **workloads**' : `All **${amount} workloads**`;
}

const shortKinds: Readonly<Record<string, string>> = {
  deployments: 'deploy',
  replicasets: 'rs',
  endpointslices: 'slice',
  services: 'svc',
  serviceaccounts: 'account',
  configmaps: 'config',
  customresourcedefinitions: 'crd',
  namespaces: 'ns',
  endpoints: 'endpoints',
  leases: 'lease',
};

/** `pods` → `pod`, `replicasets` → `rs`. */
export function shortKind(resource: string): string {
  const [plural = ''] = resource.split('.');
  return shortKinds[plural] ?? (plural.endsWith('s') ? plural.slice(0, -1) : plural);
}

/** The short name of a watched resource. */
export function watchWord(plural: string): string {
  return plural === 'endpointslices' ? 'slices' : (plural.split('.')[0] ?? '');
}

/** The verb and the short name of the resource, for the text beside a port: `bind pod`, `patch status`. */
export function shortAction(verb: string, object: string): string {
  const parts = object.split('/');
  const plural = parts[0] ?? '';
  const subresource = parts.length > 3 ? (parts[3] ?? '') : '';
  if (subresource === 'binding' || verb === 'bind') {
    return 'bind pod';
  }
  if (subresource === 'status' || verb.endsWith('status')) {
    return `${verb.split(/[ /]/)[0] ?? verb} status`;
  }
  return plural === '' ? verb : `${verb.split('/')[0] ?? verb} ${shortKind(plural)}`;
}

/** `update rs` becomes `update ReplicaSet`. */
export function withWholeKind(action: string): string {
  const [plural] = Object.entries(shortKinds).find(([, short]) => action.endsWith(` ${short}`)) ?? [];
  return plural === undefined ? action : `${action.slice(0, action.lastIndexOf(' '))} ${kindWord(plural)}`;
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
  return `The cluster goes back to revision ${count(revision)} and goes on from there. A bookmark keeps the present timeline${later === 0 ? '' : `, with its ${plural(later, 'later revision')}`}.`;
}

/** Shortens a name in the middle, so that the end still distinguishes it from similar names. */
export function shorten(name: string, characters: number): string {
  const end = 5;
  return name.length <= characters || characters < end + 2 ? name : `${name.slice(0, characters - end - 1)}…${name.slice(-end)}`;
}
