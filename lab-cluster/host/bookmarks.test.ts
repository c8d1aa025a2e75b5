// Tests the list of bookmarks: its order, its limits, and which bookmarks belong to the timeline of a cluster.
import { describe, expect, test } from 'vitest';
import type { Cluster, ClusterOptions, LoggedInput, SavedState } from '../index.ts';
import { type Bookmark, Bookmarks } from './bookmarks.ts';

const at = (timeUs: number, fields: Partial<Bookmark> = {}) => ({
  name: `at ${timeUs}`,
  timeUs,
  revision: 1,
  dateMs: 0,
  isHere: true,
  isFork: false,
  ...fields,
});
const names = (bookmarks: Bookmarks): readonly string[] => bookmarks.rows.map(({ name }) => name);

test('rows are ordered by time and then by age, and have no recording', () => {
  const bookmarks = new Bookmarks();
  bookmarks.add(at(20, { recording: { inputs: [], end: { timeUs: 20 } } }));
  bookmarks.add(at(10, { name: 'first' }));
  bookmarks.add(at(10, { name: 'second' }));
  expect(bookmarks.rows.map(({ id, name, isExact }) => [id, name, isExact])).toEqual([
    [2, 'first', false],
    [3, 'second', false],
    [1, 'at 20', true],
  ]);
  expect(bookmarks.rows[2]).not.toHaveProperty('recording');
});

test('users can set 100 bookmarks, and forks still get one', () => {
  const bookmarks = new Bookmarks();
  for (let timeUs = 0; timeUs < 99; timeUs++) bookmarks.add(at(timeUs));
  expect(bookmarks.room).toBe(1);
  bookmarks.add(at(99));
  expect(() => bookmarks.add(at(100))).toThrow('there are already 100 bookmarks: remove one first');
  bookmarks.add(at(100, { isFork: true }));
  expect([bookmarks.room, bookmarks.all.length]).toEqual([0, 101]);
});

test('the 31st fork drops the oldest one that has no name of the user', () => {
  const bookmarks = new Bookmarks();
  bookmarks.add(at(0, { isFork: true, isRestart: true }));
  for (let timeUs = 1; timeUs <= 30; timeUs++) bookmarks.add(at(timeUs, { isFork: true }));
  bookmarks.rename(2, 'mine');
  bookmarks.add(at(31, { isFork: true }));
  expect(names(bookmarks).slice(0, 3)).toEqual(['at 0', 'mine', 'at 2']);
  bookmarks.add(at(32, { isFork: true }));
  expect(names(bookmarks).slice(0, 3)).toEqual(['at 0', 'mine', 'at 3']);
});

test('a removed bookmark is unknown, and its number is not used again', () => {
  const bookmarks = new Bookmarks();
  bookmarks.add(at(1));
  bookmarks.add(at(2));
  bookmarks.remove(2);
  expect(() => bookmarks.get(2)).toThrow('there is no bookmark with the number 2');
  expect(bookmarks.add(at(3)).id).toBe(3);
  expect(names(bookmarks)).toEqual(['at 1', 'at 3']);
});

test('clearing an empty list keeps the same rows, so that observers see no change', () => {
  const bookmarks = new Bookmarks();
  const { rows } = bookmarks;
  bookmarks.clear();
  expect(bookmarks.rows).toBe(rows);
  bookmarks.add(at(1));
  bookmarks.clear();
  expect(bookmarks.rows).toEqual([]);
});

test('of the bookmarks on disk, the newest 30 restarts and all others are taken, as points of an earlier timeline', () => {
  const bookmarks = new Bookmarks();
  const restarts = Array.from({ length: 31 }, (_, index) => ({
    ...at(10 + index, { isFork: true, isRestart: true }),
    id: 2 + index,
    isExact: true,
  }));
  bookmarks.adopt([{ ...at(5), id: 1, isExact: true }, ...restarts], 11);
  expect(bookmarks.rows.slice(0, 3).map(({ id, isHere, leftUs }) => [id, isHere, leftUs])).toEqual([
    [1, false, 5],
    [3, false, 11],
    [4, false, 11],
  ]);
  expect(bookmarks.add(at(50)).id).toBe(33);
});

describe('after a rewind, a bookmark at 30 with inputs at 10 and 20', () => {
  const options: ClusterOptions = {};
  const logged = (atUs: number): LoggedInput => ({
    atUs,
    eventCount: atUs,
    input: { type: 'kill', process: `at ${atUs}` },
  });
  const [first, second] = [logged(10), logged(20)];
  const restored = { resume: { timeUs: 7 } as SavedState };

  test.each([
    ['is here at its own instant', 30, [first, second], options, undefined],
    ['is here if another input comes after it', 50, [first, second, logged(40)], options, undefined],
    ['was left at the present if that is earlier', 25, [first, second], options, 25],
    ['was left at another input before it', 50, [first, second, logged(27)], options, 27],
    ['was left at its input that is dropped', 50, [first], options, 20],
    ['was left at the earlier of two different inputs', 50, [first, logged(15)], options, 15],
    ['was left where a restore began', 50, [], restored, 7],
  ])('%s', (_name, nowUs, inputs, own, leftUs) => {
    const bookmarks = new Bookmarks();
    bookmarks.add(at(30, { options, recording: { inputs: [first, second], end: { timeUs: 30 } } }));
    bookmarks.follow({ nowUs, eventCount: nowUs, inputs } as Partial<Cluster> as Cluster, own);
    expect(bookmarks.rows.map((row) => [row.isHere, row.leftUs])).toEqual([[leftUs === undefined, leftUs]]);
  });
});
