// What a container did not really run. Verdicts read these facts and never the log, which a script can redirect or
// imitate.
import type { Task } from '../base/sim/sim.ts';
import { noteOnIgnored } from '../base/text/commands/ignored-note.ts';

export type Unsimulated =
  /** A placeholder ran instead of an unknown program. One that is a server says where it listened. */
  | { readonly type: 'placeholder'; readonly listens?: PlaceholderPorts }
  /** A simulated program lacks a feature. `text` says which. */
  | { readonly type: 'feature'; readonly text: string }
  /**
   * A program runs without some of its options, so nothing has checked their values. `text` is the note for the user.
   */
  | { readonly type: 'options'; readonly names: readonly string[]; readonly text: string }
  /**
   * A server has read its configuration, and accepts these directives without following them. With `file`, the names
   * are words of that file, which may be secret. Without `names`, it couldn't read the file.
   */
  | { readonly type: 'directives'; readonly names: readonly string[] | undefined; readonly file?: string }
  /** An Ingress controller has read these, by `namespace/name`. It replaces the controller's earlier record. */
  | { readonly type: 'ingresses'; readonly read: Readonly<Record<string, IngressRecord>> };

export interface IngressRecord {
  /** The `resourceVersion` of the Ingress. */
  readonly version: string | undefined;
  /** The other objects that the controller has read for it. */
  readonly others: readonly ReadVersion[];
  readonly ignored: IgnoredSettings;
}

export interface ReadVersion {
  readonly kind: 'Secret' | 'ConfigMap';
  /** `namespace/name` */
  readonly key: string;
  /** Undefined if the controller found no such object. */
  readonly version: string | undefined;
}

/** What a controller leaves out when it serves an Ingress. */
export interface IgnoredSettings {
  /** The keys of the annotations that it doesn't follow. */
  readonly annotations: readonly string[];
  /** This Secret has a password hash that it can't compute. */
  readonly uncheckedSecret?: string | undefined;
  /** Its own ConfigMap, with the keys that it doesn't follow. */
  readonly configMap?: { readonly name: string; readonly keys: readonly string[] } | undefined;
}

/**
 * Why a placeholder listens where it does. `settings`: its command line or a variable names the port.
 * `guess`: nothing names one. `none`: nothing names one, and another container may be the pod's server.
 */
export type PortSource = 'declared' | 'dockerfile' | 'image-file' | 'settings' | 'guess' | 'none';

export interface PlaceholderPorts {
  readonly ports: readonly number[];
  readonly source: PortSource;
  /** It also listens wherever its Services send. */
  readonly followsServices?: true | undefined;
}

/** What is not simulated, or the only thing that is. */
export type Limit = string | { readonly only: string };

interface Recorder {
  record(fact: Unsimulated): void;
}

interface Speaker {
  readonly argv: readonly string[];
  complain(text: string): Task<void>;
}

const MAX_FACTS = 8;
const MAX_CHARACTERS = 300;

/** Keeps the first facts of each type, each once. */
export function keepFact(facts: Unsimulated[], fact: Unsimulated): void {
  if (fact.type === 'placeholder') {
    const index = facts.findIndex(({ type }) => type === 'placeholder');
    if (index < 0) facts.push(fact);
    else if (fact.listens !== undefined) facts[index] = fact;
    return;
  }
  if (fact.type === 'ingresses') {
    const index = facts.findIndex(({ type }) => type === 'ingresses');
    facts[index < 0 ? facts.length : index] = fact;
    return;
  }
  if (fact.type === 'directives') {
    const kept = facts.filter(({ type }) => type === 'directives').map((each) => JSON.stringify(each));
    if (kept.length < MAX_FACTS && !kept.includes(JSON.stringify(fact))) facts.push(fact);
    return;
  }
  const text = fact.text.trim().slice(0, MAX_CHARACTERS);
  const kept = facts.flatMap((each) => (each.type === fact.type ? [each.text] : []));
  if (kept.length < MAX_FACTS && !kept.includes(text)) facts.push({ ...fact, text });
}

export function changesVerdict({ type }: Unsimulated): boolean {
  return type === 'placeholder' || type === 'feature';
}

export function skippedOptionsFact(program: string, names: readonly string[]): Unsimulated {
  return { type: 'options', names, text: noteOnIgnored(program, names) };
}

/** Records nothing, so it is only for what a server tells its client, or an editor its user. */
export function limitText(limit: Limit): string {
  return typeof limit === 'string' ? `kubelab does not simulate ${limit}` : `kubelab simulates only ${limit.only}`;
}

/** For an option that only the real program has. */
export function optionLimit(written: string): Limit {
  return `the option ${written}. Try the command without it.`;
}

/** For such an option, if the program goes on without it. */
export function ignoredOptionLimit(written: string): Limit {
  return `the option ${written}, so it has no effect.`;
}

/**
 * The line for an option or subcommand that is on none of our lists. It may be a typing mistake, so no container
 * records it.
 */
export function noteOnUnlisted(program: string, word: string): string {
  const [kind, advice] = /^[-+]/.test(word) ? ['option', 'try without it'] : ['command', 'skip this step'];
  return `kubelab: if the real ${program} has the ${kind} ${word.replace(/=.*/s, '')}, it is not simulated. Check the spelling, or ${advice}.\n`;
}

/** Names the options that a program accepts and ignores, if there are any. */
export function* noteIgnored(
  process: Speaker,
  options: readonly string[],
  program = process.argv[0] ?? '',
): Task<void> {
  if (options.length > 0) yield* process.complain(noteOnIgnored(program.replace(/^.*\/|^-/, ''), options));
}

/** Like `process.notSimulated`, for a program that prints the returned message in its own way. */
export function recordLimit(process: Recorder, limit: Limit, prefix = ''): string {
  const text = prefix + limitText(limit);
  process.record({ type: 'feature', text });
  return text;
}

/** For code without a process. The program that catches the error passes it to `recordError`. */
export function limitError<T extends Error>(limit: Limit, create: (message: string) => T): T {
  // Each bundle has its own copy of the classes, so a field marks the error.
  return Object.assign(create(limitText(limit)), { isLimit: true });
}

export function isLimitError(error: unknown): error is Error & { readonly isLimit: true } {
  return error instanceof Error && 'isLimit' in error;
}

/** Returns whether the error is from `limitError`. */
export function recordError(process: Recorder, error: unknown): boolean {
  const isLimit = isLimitError(error);
  if (isLimit) process.record({ type: 'feature', text: error.message });
  return isLimit;
}
