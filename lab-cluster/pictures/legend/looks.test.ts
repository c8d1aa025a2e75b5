// Tests the choice of colours and symbols.
import { expect, test } from 'vitest';
import { type Looks, type LookWish, newLooks } from './looks.ts';

function wish(name: string, calls: readonly string[] = [], namespace = 'shop'): LookWish {
  return { namespace, name, words: () => new Set(calls) };
}

function texts(looks: Looks): Readonly<Record<string, string>> {
  return Object.fromEntries(
    [...looks].map(([key, { colour, symbol }]) => [key.replace('shop/', ''), `${symbol} ${colour}`]),
  );
}

test('six workloads get six colours with lavender last, and the caller gets the first', () => {
  const workloads = [...['a', 'b', 'c', 'd', 'e'].map((name) => wish(name)), wish('web', ['a'])];
  const expected = { web: 'W 1', a: 'A 3', b: 'B 4', c: 'C 5', d: 'D 6', e: 'E 2' };
  expect(texts(newLooks(workloads, new Map()))).toEqual(expected);
  expect(texts(newLooks(workloads.toReversed(), new Map()))).toEqual(expected);
});

test('a new workload avoids the colours of those that it calls and that call it', () => {
  const old = [wish('a'), wish('b', ['z']), ...['c', 'd', 'e', 'f'].map((name) => wish(name))];
  const known = newLooks(old, new Map());
  expect(texts(known)).toMatchObject({ a: 'A 1', b: 'B 3' });
  expect(texts(newLooks([...old, wish('z', ['a'])], known))).toEqual({ z: 'Z 4' });
});

test('an ambiguous initial gets a second letter or the number of the name', () => {
  const names = ['cart', 'checkout', 'chat', 'redis-cart', 'reviews-v2', 'web'];
  const looks = newLooks(
    names.map((name) => wish(name)),
    new Map(),
  );
  expect([...looks.values()].map(({ symbol }) => symbol)).toEqual(['Ca', 'Ch', 'Ce', 'Rc', 'R2', 'W']);
});

test('the pods of kube-system take no colour and no initial from the user', () => {
  expect(texts(newLooks([wish('coredns', [], 'kube-system'), wish('cart')], new Map()))['cart']).toBe('C 1');
});

test('a second workload with several calls is violet if the first is blue', () => {
  const old = [wish('web', ['a', 'b']), wish('a'), wish('b')];
  expect(texts(newLooks([...old, wish('z', ['a', 'b'])], newLooks(old, new Map())))).toEqual({ z: 'Z 2' });
});
