// The parts of `collections` that are dicts: defaultdict and Counter.
import type { Interpreter } from '../interpreter.ts';
import { itemsOf } from '../iteration.ts';
import { defineModule } from '../native.ts';
import { binary } from '../operators.ts';
import { Dict, type Module } from '../values.ts';

export function collectionsModule(run: Interpreter): Module {
  return defineModule(run, '_collections', {
    defaultdict({ given: [standard = null, first] }) {
      const dict = new Dict(
        first instanceof Dict ? [...first.entries.values()].map(({ key, value }) => [key, value]) : [],
      );
      if (standard !== null) dict.standard = standard;
      return dict;
    },
    *Counter({ given: [items = null] }) {
      const counter = new Dict();
      counter.isCounter = true;
      for (const key of items === null ? [] : yield* itemsOf(run, items))
        counter.set(key, binary(run, '+', counter.get(key) ?? 0n, items instanceof Dict ? (items.get(key) ?? 0n) : 1n));
      return counter;
    },
  });
}
