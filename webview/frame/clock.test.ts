// Tests the words of the chip in the header.
import { expect, test } from 'vitest';
import { labState } from '../dev/scene.ts';
import { clockWords } from './clock.ts';

test.each([
  [0.9, 'just now'],
  [1, '1 s ago'],
  [59.9, '59 s ago'],
  [60, '1 min ago'],
  [3599, '59 min ago'],
  [7200, '2 h ago'],
  [86_400, '1 day ago'],
  [200_000, '2 days ago'],
])('a moment %d seconds back is "%s"', (seconds, words) => {
  expect(clockWords({ kind: 'replay', agoUs: seconds * 1e6 }, undefined)).toEqual(['Replay', words]);
});

test.each([
  [{}, ['Now']],
  [{ paused: true, speed: 60 }, ['Now', 'paused']],
  [{ speed: 60 }, ['Now', '60×']],
])('the present of a cluster with %j is %j', (lab, words) => {
  expect(clockWords({ kind: 'now' }, labState({ paused: false, speed: 1, ...lab }))).toEqual(words);
});

test.each([
  [5, 'Replay'],
  [15, 'Repeated'],
])('ten seconds after a repetition has ended, the moment %i seconds back is called %s', (seconds, name) => {
  const lab = labState({ timeUs: 30e6, past: { timeline: 1, bookmarks: [], repeatedUntilUs: 20e6 } });
  expect(clockWords({ kind: 'replay', agoUs: seconds * 1e6 }, lab)[0]).toBe(name);
});
