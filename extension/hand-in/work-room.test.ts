// Tests what a full store of kept work gives up.
import { expect, test } from 'vitest';
import { type ListedFile, roomIn } from './work-room.ts';

const file = (name: string, { recordingMb = 0, unfinishedMb = 0 }): ListedFile => [
  name,
  (recordingMb + unfinishedMb) * 1e6,
  unfinishedMb * 1e6,
];
const finished = file('finished', { recordingMb: 1 });
const unfinished = (name: string): ListedFile => file(name, { recordingMb: 1, unfinishedMb: 6 });

test('a store with room gives up nothing', () => {
  expect(roomIn([finished, unfinished('a'), unfinished('b')])).toEqual({ trimmed: [], removed: [] });
});

test('the oldest unfinished parts go before any recording, and a waiting import goes as a whole', () => {
  const listed = [finished, file('import', { unfinishedMb: 7 }), unfinished('a'), unfinished('b'), unfinished('c')];
  expect(roomIn(listed)).toEqual({ trimmed: ['a'], removed: ['import'] });
});

test('a huge unfinished part of the latest step costs no recording', () => {
  expect(roomIn([finished, file('latest', { recordingMb: 1, unfinishedMb: 30 })])).toEqual({
    trimmed: [],
    removed: [],
  });
});

test('the oldest steps go if the recordings alone are too large', () => {
  expect(
    roomIn([
      ['old', 9e6],
      ['newer', 9e6],
      ['latest', 9e6],
    ]),
  ).toEqual({ trimmed: [], removed: ['old'] });
});
