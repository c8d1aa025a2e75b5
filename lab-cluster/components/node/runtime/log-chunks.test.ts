// Tests the tail and the text of a log whose chunks have several lines, empty lines and a line without an end.
import { expect, test } from 'vitest';
import { joinLog, lastLinesOf, tailOf } from './log-chunks.ts';

const chunks = [
  { atUs: 1, text: '\none\n\n' },
  { atUs: 2, text: 'two\rstill two\nhalf' },
];

test.each([
  [0, ''],
  [1, 'half'],
  [2, 'two\rstill two\nhalf'],
  [3, '\ntwo\rstill two\nhalf'],
  [4, 'one\n\ntwo\rstill two\nhalf'],
  [5, '\none\n\ntwo\rstill two\nhalf'],
  [6, '\none\n\ntwo\rstill two\nhalf'],
])('a tail of %i lines is %j', (count, text) => {
  expect(joinLog(tailOf(chunks, count))).toBe(text);
});

test('each line gets the prefix of its own time', () => {
  expect(joinLog(chunks, (atUs) => `${atUs} `)).toBe('1 \n1 one\n1 \n2 two\rstill two\n2 half');
});

test('single lines lose their ends, and one without an end is partial', () => {
  expect(lastLinesOf(chunks, 3)).toEqual([
    { atUs: 1, text: '', isPartial: false },
    { atUs: 2, text: 'two\rstill two', isPartial: false },
    { atUs: 2, text: 'half', isPartial: true },
  ]);
});
