// Defines a kind of check: a condition on a cluster that a lesson's file can name. Its file in `checks/` stands in
// `checks/registry.ts`.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import type { FieldReader } from '../../api/shared/yaml/field-reader.ts';
import type { Interaction } from './interactions.ts';

/** Plain data, because lessons travel between threads. */
export interface Check {
  readonly key: string;
  readonly fields: unknown;
  readonly words?: Words;
}

/** How the author describes a check. These words never change its result. */
export interface Words {
  /** A noun phrase for what an expression, a pattern or a script asks for. */
  readonly wanted?: string | undefined;
  /** A noun phrase for what a script prints. */
  readonly about?: string | undefined;
  /** A sentence for a script that fails. */
  readonly failed?: string | undefined;
}

/** The two sides of a missed goal, each as a value or a short phrase. */
export interface Miss {
  /** What is compared, such as `spec.replicas of Deployment web`. */
  readonly about?: string;
  readonly wanted: string;
  readonly actual: string;
  /** The object whose problem would explain the miss: `plural/namespace/name`. */
  readonly suspect?: string | undefined;
  /** That problem. It is also the last sentence of the goal's text. */
  readonly cause?: string;
}

export interface Verdict {
  readonly holds: boolean;
  /** What the cluster is like, in one sentence, whether the check holds or not. */
  readonly text: string;
  /** If the check holds, this is the miss of a `not` around it. */
  readonly miss?: Miss | undefined;
  /** The check cannot hold again. */
  readonly isLost?: boolean;
}

/** The place in history at which something happened. */
export interface Mark {
  readonly eventCount: number;
  readonly timeUs: number;
  readonly text: string;
}

export interface World {
  readonly cluster: Cluster;
  /** What the learner did during the task. */
  readonly interactions: readonly Interaction[];
  /** What checks remember, by their fields. */
  readonly marks: Map<object, Mark>;
  /** Why the stored objects cannot be believed now: the learner has written a status. */
  readonly doubt: string | undefined;
  /** Whether a text that the terminal has shown counts. Undefined for a hint, where every text does. */
  readonly isEarned: ((pattern: string) => boolean) | undefined;
  test(check: Check): Verdict;
}

/** The check and all checks inside it. */
export function checksIn(value: unknown): readonly Check[] {
  if (Array.isArray(value)) return value.flatMap(checksIn);
  if (!isPlainObject(value)) return [];
  if (!('fields' in value)) return checksIn(value['inner']);
  const check = value as unknown as Check;
  return [check, ...checksIn(check.fields)];
}

/** An inner check uses the words of the outer one where it has none. */
export function withWords(inner: Check, outer: Words): Check {
  return { ...inner, words: { ...outer, ...inner.words } };
}

/** Whether the result of a check follows from what components report in objects. */
export function readsObjects(check: Check): boolean {
  return checksIn(check).some(({ key }) => ['object', 'reach', 'logs'].includes(key));
}

export interface CheckKind {
  /** The field that selects this kind of check. */
  readonly key: string;
  /** Adds its problems to `reader`. */
  readonly read: (reader: FieldReader, readInner: (reader: FieldReader) => Check) => unknown;
  readonly test: (fields: never, world: World, words: Words) => Verdict;
}

export function defineCheck<Fields>(kind: {
  readonly key: string;
  readonly read: (reader: FieldReader, readInner: (reader: FieldReader) => Check) => Fields;
  readonly test: (fields: Fields, world: World, words: Words) => Verdict;
}): CheckKind {
  return kind;
}
