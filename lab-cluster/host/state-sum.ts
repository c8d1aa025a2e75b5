// Combines the batches in which a cluster was saved, on disk or in a browser.
import type { SavedState } from '../index.ts';

export type SavedKey = SavedState['etcd']['keys'][number];
export type SavedHistory = NonNullable<SavedState['etcd']['history']>;

interface Batch {
  readonly history?: Omit<SavedHistory, 'versions'>;
  /** The versions of the history. */
  readonly keys: readonly SavedKey[];
}

/** The newest version of each key. */
export class StateSum {
  readonly #keys = new Map<string, SavedKey>();

  /** With `whole`, `keys` has all keys and replaces those added before. */
  add(keys: readonly SavedKey[], { whole }: { readonly whole: boolean }): void {
    if (whole) this.#keys.clear();
    for (const key of keys) this.#keys.set(key.key, key);
  }

  get present(): readonly SavedKey[] {
    return [...this.#keys.values()].filter(({ version }) => version > 0);
  }
}

/**
 * Undefined unless every batch has one. A batch that left out old versions names a later compaction than the batches
 * after it.
 */
export function historyOf(records: readonly Batch[]): SavedHistory | undefined {
  const all = records.flatMap(({ history }) => history ?? []);
  const last = all.at(-1);
  if (last === undefined || all.length < records.length) return undefined;
  const { compactRevision, compactUs } = all.reduce((one, other) =>
    other.compactRevision > one.compactRevision ? other : one,
  );
  return { ...last, compactRevision, compactUs, versions: records.flatMap(({ keys }) => keys) };
}
