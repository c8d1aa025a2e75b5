// Reads a list that the editor keeps with the cluster, or replaces it. Session files and links never contain it.
import { Keeper } from '../keeper.ts';
import { check, optional, text } from './checks.ts';
import { defineMethod } from './method.ts';

export const memo = defineMethod({
  name: 'memo',
  params: { name: text, entries: optional(check<readonly unknown[]>('a list', Array.isArray)) },
  run(lab, { name, entries }): readonly unknown[] {
    const { memos } = lab.feature(Keeper);
    if (entries === undefined) return memos.get(name) ?? [];
    memos.set(name, entries);
    lab.changeCount++;
    return [];
  },
});
