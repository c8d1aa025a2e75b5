// Tests which of the user's editor groups and tabs return after the tour or a lesson.
import { expect, test } from 'vitest';
import { beforeTour, returningLayout, type UserLayout } from './user-layout.ts';

const layout = {
  orientation: 0,
  groups: [{ size: 300 }, { size: 700, groups: [{ size: 200 }, { size: 400 }] }],
} as const;
const group = (...files: readonly string[]) => ({ files, hasClusterView: false, hasOtherTabs: false });

test.each([
  ['abc', layout.groups],
  ['bc', [{ size: 1000, groups: [{ size: 200 }, { size: 400 }] }]],
  ['ac', [{ size: 300 }, { size: 700 }]],
  ['a', [{ size: 300 }]],
])('if the files %s are still open, only their groups return', (open, groups) => {
  const saved = { layout, groups: [group('a'), group('b'), group('c')] };
  expect(returningLayout(saved, new Set(open))).toEqual({
    grid: { orientation: 0, groups },
    groups: open.split('').map((file) => [{ file }]),
  });
});

test('the tabs keep their order, and the one that was in front is shown last', () => {
  const saved = { layout, groups: [{ ...group('a', 'b'), front: { file: 'a' } }] };
  expect(returningLayout(saved, new Set('ab')).groups).toEqual([[{ file: 'a' }, { file: 'b' }, { file: 'a' }]]);
});

test.each([
  ['Home covered the files', undefined, 'a'],
  ['another file was in front', { file: 'c' }, 'a'],
  ['the cluster view was in front', 'cluster', 'cluster'],
] as const)('the tab in front after a lesson, if %s before it', (_, front, expected) => {
  const saved = { layout, groups: [{ ...group('a', 'b', 'c'), hasClusterView: true, front }] };
  const [tabs] = returningLayout(saved, new Set('abc'), ['lesson', 'a', 'c']).groups;
  expect(tabs?.at(-1)).toEqual(expected === 'cluster' ? expected : { file: expected });
});

test('a layout that release 0.31 has saved returns with its last file in front', () => {
  const saved = JSON.parse(`{"layout":{"orientation":0,"groups":[{"size":500},{"size":518}]},"groups":[
    {"files":["b","a"],"hasClusterView":false,"hasOtherTabs":true},{"files":[],"hasClusterView":true,"hasOtherTabs":false}]}`) as UserLayout;
  expect(returningLayout(saved, new Set('ab'))).toEqual({
    grid: saved.layout,
    groups: [[{ file: 'b' }, { file: 'a' }], ['cluster']],
  });
});

test('after the tour, the sample stays only for a user who had no file open', () => {
  const after = (...files: readonly string[]) =>
    returningLayout(beforeTour({ layout, groups: [group(...files)] }, 'sample'), new Set(['a', 'sample'])).groups;
  expect(after()).toEqual([[{ file: 'sample' }], ['cluster']]);
  expect(after('a')).toEqual([[{ file: 'a' }]]);
});
