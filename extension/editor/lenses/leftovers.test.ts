// Tests which objects count as applied from a file, and as left over.
import { expect, test, vi } from 'vitest';
import type { Forecast, Relation } from '../../../lab-cluster/index.ts';
import { fromYaml } from '../../../lab-cluster/testing/fixtures/from-yaml.ts';
import type { App } from '../../app.ts';
import { Leftovers } from './leftovers.ts';

function forecastOf(name: string, relation: Relation = 'same', digest = 1): Forecast {
  return fromYaml(`names: {apiVersion: v1, kind: ConfigMap, namespace: "", name: ${name}}, stored: {uid: ${name}},
    ref: {plural: configmaps, namespace: default, name: ${name}}, relation: ${relation}, digest: ${digest}`);
}

/** The file has applied the ConfigMaps a and b. `metadata` changes both in the cluster. */
function afterApply(metadata: object = {}) {
  const update = vi.fn<(key: string, sources: readonly (readonly [string, unknown])[]) => void>();
  const store = {
    get: (_plural: string, key: string) => ({ metadata: { uid: key.replace('default/', ''), ...metadata } }),
  };
  const app = {
    extension: { workspaceState: { get: () => [], update } },
    store,
    namespace: 'default',
  } as unknown as App;
  const leftovers = new Leftovers(() => app);
  leftovers.note('file', [forecastOf('a'), forecastOf('b', 'drifted'), forecastOf('typed', 'differs')]);
  const hold = vi.fn();
  const left = (...written: Forecast['names'][]) => leftovers.find('file', written, hold);
  return { leftovers, update, hold, left };
}

test.each([
  [{}, []],
  [{ namespace: 'default' }, []],
  [{ namespace: 'shop' }, ['b']],
  [{ name: 'c' }, ['b']],
  [{ kind: 'Secret' }, ['b']],
])('an edit of b to %j leaves %j behind, and watches it', (edit, expected) => {
  const { left, hold } = afterApply();
  expect(left(forecastOf('a').names, { ...forecastOf('b').names, ...edit }).map(({ uid }) => uid)).toEqual(expected);
  expect(hold).toHaveBeenCalledTimes(expected.length);
});

test.each([{ uid: 'other' }, { deletionTimestamp: 'now' }])('an object with %j is not left over', (metadata) => {
  expect(afterApply(metadata).left()).toEqual([]);
});

test('forgets the objects that the user keeps, and reports that', () => {
  const { leftovers, left } = afterApply();
  const listener = vi.fn();
  leftovers.onChange(listener);
  leftovers.note('file', [forecastOf('c'), forecastOf('c2')]);
  leftovers.keep('file', left().slice(0, 2));
  expect(left().map(({ uid }) => uid)).toEqual(['c', 'c2']);
  expect(listener).toHaveBeenCalledOnce();
});

test('saves only changes, with the newest file last, and no untitled file', () => {
  const { leftovers, update } = afterApply();
  for (const source of ['file', 'other', 'untitled:1']) leftovers.note(source, [forecastOf('a')]);
  leftovers.note('file', [forecastOf('a', 'same', 2)]);
  expect(update.mock.calls.map(([, sources]) => sources.map(([uri]) => uri).join())).toEqual([
    'file',
    'file,other',
    'file,other',
    'other,file',
  ]);
});

test('finds the other files that have applied an object', () => {
  const { leftovers, left } = afterApply();
  leftovers.note('sharer', [forecastOf('a'), forecastOf('c')]);
  leftovers.note('stranger', [forecastOf('c')]);
  expect(leftovers.sharers('file', left())).toEqual(['sharer']);
});

test.each<[string, Relation, number, Relation]>([
  ['a', 'differs', 1, 'drifted'],
  ['a', 'differs', 2, 'edited'],
  ['a', 'standIn', 1, 'standIn'],
  ['typed', 'differs', 1, 'differs'],
])('%s with the relation %s and the digest %i counts as %s', (name, relation, digest, expected) => {
  const corrected = afterApply().leftovers.withHistory('file', {
    objects: [forecastOf('b'), forecastOf(name, relation, digest)],
  });
  expect(corrected?.objects.map((each) => each.relation)).toEqual(['same', expected]);
});
