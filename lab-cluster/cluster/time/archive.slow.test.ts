// Tests the archive against a simple copy of the store at every revision.
import { describe, expect, test } from 'vitest';
import type { StoreReader } from '../../components/etcd/data.ts';
import { MvccStore } from '../../components/etcd/mvcc.ts';
import { createRng } from '../../base/sim/rng.ts';
import { ALL_KEYS, Archive } from './archive.ts';

const COMMIT = { span: 0, background: true };

class Recorded {
  readonly clock = { nowUs: 0 };
  readonly archive: Archive;
  /** The keys at each revision, as text. */
  readonly copies = new Map<number, string>([[1, '']]);
  store = new MvccStore(() => {});
  readonly #rng = createRng(7, 'writes');

  constructor(budgetBytes: number) {
    this.archive = new Archive(this.clock, () => this.#reader(), budgetBytes);
    this.archive.catchUp();
  }

  /** etcd compacts each revision right after the archive has seen it. */
  write(count: number): void {
    for (let written = 0; written < count; written++) {
      const key = `/k${this.#rng.below(30)}`;
      const value = this.#rng.suffix(300);
      this.clock.nowUs += 1000;
      this.store.commit(
        [this.#rng.below(4) === 0 ? { type: 'delete', key } : { type: 'put', key, value, lease: 0 }],
        this.clock.nowUs,
        COMMIT,
      );
      this.copies.set(this.store.revision, textOf(this.store.newest()));
      this.archive.catchUp();
      this.store.compact(this.store.revision);
    }
  }

  expectEveryKeptRevision(): void {
    for (const { revision } of this.archive.revisions(0))
      expect(textOf(this.archive.holding(revision)?.range(...ALL_KEYS, revision) ?? []), `revision ${revision}`).toBe(
        this.copies.get(revision),
      );
  }

  #reader(): StoreReader {
    const { store } = this;
    const reader: Partial<StoreReader> = {
      generation: 0,
      revision: store.revision,
      compactRevision: store.compactRevision,
      eventsFrom: (revision) => store.eventsFrom(revision),
      timeOf: (revision) => store.timeOf(revision),
      range: (start, end, revision = 0) => store.range(start, end, { revision }),
    };
    return reader as StoreReader;
  }
}

function textOf(versions: readonly { readonly key: string; readonly modRevision: number }[]): string {
  return versions
    .map(({ key, modRevision }) => `${key}@${modRevision}`)
    .sort()
    .join(' ');
}

describe('the archive', () => {
  test('has every revision that etcd has compacted', () => {
    const recorded = new Recorded(1e9);
    recorded.write(500);
    expect(recorded.archive.revisions(0)).toHaveLength(recorded.store.revision);
    recorded.expectEveryKeptRevision();
  });

  test('stays within its budget in a run ten times as long, with exact keyframes over the whole time', () => {
    const budget = 400_000;
    const recorded = new Recorded(budget);
    for (let round = 0; round < 10; round++) {
      recorded.write(2000);
      expect(recorded.archive.bytes).toBeLessThanOrEqual(budget);
    }
    recorded.expectEveryKeptRevision();
    const kept = recorded.archive.revisions(0);
    expect(kept[0]?.revision).toBe(1);
    const gaps = kept.slice(1).map(({ timeUs }, at) => timeUs - (kept[at]?.timeUs ?? 0));
    expect(Math.max(...gaps)).toBeLessThan(recorded.clock.nowUs / 3);
    expect(gaps.slice(-200).every((gap) => gap < 10_000)).toBe(true);
    const held = Array.from({ length: 30 }, (_, key) => recorded.archive.history(`/k${key}`).length).reduce(
      (sum, count) => sum + count,
    );
    expect(held * 300).toBeLessThan(budget);
  });

  test('keeps only the present with a budget of nothing', () => {
    const recorded = new Recorded(0);
    recorded.write(200);
    expect(recorded.archive.bytes).toBe(0);
    expect(recorded.archive.revisions(0).at(-1)?.revision).toBe(recorded.store.revision);
    recorded.expectEveryKeptRevision();
  });

  test('keeps the instants before a restored backup, whose revisions come again', () => {
    const recorded = new Recorded(1e9);
    recorded.write(50);
    const backup = recorded.store.copy();
    recorded.write(50);
    const { nowUs } = recorded.clock;
    const { revision } = recorded.store;
    const before = recorded.copies.get(revision);
    recorded.store = backup;
    recorded.clock.nowUs++;
    recorded.archive.catchUp();
    recorded.write(100);
    recorded.expectEveryKeptRevision();
    expect(recorded.archive.revisions(0)).toHaveLength(recorded.store.revision);
    expect(textOf(recorded.archive.at(nowUs)?.range(...ALL_KEYS, revision) ?? [])).toBe(before);
  });
});
