// Tests the rule for the state of a pod, and that no two states look alike.
import { expect, test } from 'vitest';
import { stateMarkSvg } from './state-marks.ts';
import { type ObjectState, type PodFacts, podState, STATES, stateWords } from './states.ts';

test.each<[string, Partial<PodFacts>, string]>([
  ['pulls its image', { health: 'waiting' }, 'starting'],
  ['fits on no node', { health: 'broken', isBlocked: true }, 'waiting'],
  ['crashes', { health: 'broken' }, 'failing'],
  ['was ready when its machine went off', { health: 'ready', lost: 'machine' }, 'waiting'],
  ['is deleted', { health: 'ended', terminating: true }, 'stopping'],
  ['has completed', { health: 'ended' }, 'done'],
])('a pod that %s', (_, facts, state) => {
  expect(podState({ health: 'ready', terminating: false, ...facts })).toBe(state);
});

test('each state has its own mark, also without colours', () => {
  const states = Object.keys(STATES) as ObjectState[];
  expect(new Set(states.map((state) => stateMarkSvg(state).replaceAll(/ class="[^"]*"/g, ''))).size).toBe(
    states.length,
  );
});

test('a reason follows the word, unless it only repeats it', () => {
  expect([stateWords('failing', 'OOMKilled'), stateWords('failing', 'Failing')]).toEqual([
    ['failing: OOMKilled', 'failing'],
    ['failing'],
  ]);
});
