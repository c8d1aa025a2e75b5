// Defines a kind of check: a condition on a cluster that a lesson's file can name. Its file in `checks/` stands in `checks/registry.ts`.
import type { Cluster } from '../lab/cluster-types.ts';
import type { FieldReader } from '../node/images/field-reader.ts';
import type { Deed } from './deeds.ts';

/** Plain data, because lessons travel between threads. */
export interface Check {
  readonly key: string;
  readonly fields: unknown;
}

export interface Verdict {
  readonly holds: boolean;
  /** What the cluster is like, in one sentence, whether the check holds or not. */
  readonly text: string;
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
  readonly deeds: readonly Deed[];
  /** What checks remember, by their fields. */
  readonly marks: Map<object, Mark>;
  test(check: Check): Verdict;
}

export interface CheckKind {
  /** The field that selects this kind of check. */
  readonly key: string;
  /** Adds its problems to `reader`. */
  readonly read: (reader: FieldReader, readInner: (reader: FieldReader) => Check) => unknown;
  readonly test: (fields: never, world: World) => Verdict;
}

export function defineCheck<Fields>(kind: {
  readonly key: string;
  readonly read: (reader: FieldReader, readInner: (reader: FieldReader) => Check) => Fields;
  readonly test: (fields: Fields, world: World) => Verdict;
}): CheckKind {
  return kind;
}
