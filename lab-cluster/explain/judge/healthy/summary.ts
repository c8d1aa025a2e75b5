// What the judge says about an object without a problem, and the phrases that all kinds share.
import { keyOf, type KubeObject } from '../../../api/shared/object/object.ts';
import { listed } from '../../../base/text/phrases.ts';
import type { Advice } from '../../../base/text/repair-harm.ts';
import { grouped } from '../../../manifests/application/surroundings.ts';

export interface Summary {
  /** What it holds and who uses it, to follow its name: `has the key a, and is used by Deployment web`. */
  readonly state: string;
  /** Sentences without an end, about settings of this object that often surprise. */
  readonly facts?: readonly (string | false | undefined)[];
  readonly next?: Advice;
  /** Nothing is wrong, but it has not reached what it asks for. */
  readonly isWaiting?: boolean;
}

/** `Deployment web and Pod debug`. Namesakes get their namespaces. */
export function titles(objects: readonly KubeObject[]): string {
  const byName = grouped(new Set(objects), ({ kind, metadata }) => [`${kind} ${metadata.name}`]);
  const all = [...byName].flatMap(([title, same]) =>
    same.length === 1 ? title : same.map((each) => `${each.kind} ${keyOf(each)}`),
  );
  return listed(all, 3);
}

/** `no keys`, `the key a` or `the keys a and b`. */
export function named(noun: string, names: readonly string[]): string {
  if (names.length === 0) return `no ${noun}s`;
  return `the ${noun}${names.length === 1 ? '' : 's'} ${listed(names)}`;
}

/** `usual` is the kind of user that was looked for. */
export function usedBy(users: readonly KubeObject[], usual: string): string {
  return users.length === 0 ? `no ${usual} names it` : `is used by ${titles(users)}`;
}

/** `cpu 1 and memory 1Gi` */
export function amounts(resources: Readonly<Record<string, string>> = {}): string {
  return listed(Object.entries(resources).map(([name, amount]) => `${name} ${amount}`));
}
