// Tests the log of a timeline whose file name an earlier cluster has used.
import { expect, test } from 'vitest';
import { createCluster } from '../../index.ts';
import { Bookmarks } from '../bookmarks.ts';
import type { ListChange } from '../stored/record-folder.ts';
import { openStoredPast, readStoredPast } from '../stored/stored-past.ts';

test("a cluster that replaces the first one during its first save doesn't append to an old log", async () => {
  const lists = new Map<string, readonly unknown[]>();
  const folder = {
    read: async (name: string) => lists.get(name) ?? [],
    async write(changes: readonly ListChange[]) {
      for (const { name, from, values } of changes)
        lists.set(name, [...(lists.get(name) ?? []).slice(0, from), ...values]);
    },
    close: async () => undefined,
  };
  for (const seed of [1, 2]) {
    const { past } = await openStoredPast(folder, await readStoredPast(folder), { continued: undefined, report() {} });
    const bookmarks = new Bookmarks();
    past?.follow(createCluster({}), {}, bookmarks);
    past?.save();
    past?.follow(createCluster({ seed }), { seed }, bookmarks);
    await past?.saved;
    await past?.close();
  }
  const lines = lists.get('timeline-2.jsonl') ?? [];
  expect(lines.map((line) => JSON.parse(String(line)).options.seed)).toEqual([2]);
});
