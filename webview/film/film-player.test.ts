// Tests how the player moves through a film: failures, skipping, acts that arrive late, and stills.
import { expect, test } from 'vitest';
import type { FilmAct } from '../../lab-cluster/pictures/film/film-types.ts';
import type { ShownFilm } from '../protocol.ts';
import { FilmPlayer } from './film-player.ts';

const footage = {
  fromUs: 0,
  toUs: 9_000_000,
  nodes: [],
  workloads: [],
  entrance: undefined,
  pods: [],
  pageBefore: undefined,
};
const requests = [1, 2, 3].map((second) => ({
  startUs: 0,
  endUs: second * 1_000_000,
  isServed: second !== 2,
  way: [],
  status: '',
}));
const met: FilmAct = {
  ...footage,
  requests,
  title: 'Rush',
  demand: '',
  event: { type: 'rush' },
  verdict: { type: 'met' },
};
const failed: FilmAct = { ...met, verdict: { type: 'failed', text: 'Why', atUs: 2_000_000, blames: 'requests' } };

function shown(acts: readonly FilmAct[], state: ShownFilm['state'], firstAct = 0): ShownFilm {
  return { id: 'a', title: '', film: { acts, pages: [], noun: undefined }, state, firstAct };
}

function watching(film: ShownFilm, { hasStills = false } = {}) {
  const ends: number[] = [];
  const player = new FilmPlayer({
    showsStills: () => hasStills,
    onChange: () => undefined,
    onEnd: () => ends.push(player.index),
  });
  player.load(film);
  const play = (seconds: number): void => {
    for (let step = 0; step < seconds * 10; step++) player.advance(0.1);
  };
  return { player, play, ends };
}

test('a failure pauses the film, and Play carries on to an end that does not leave it', () => {
  const { player, play, ends } = watching(shown([met, failed, met], 'failed'));
  play(60);
  expect(player).toMatchObject({
    index: 1,
    second: player.current?.timing.arrivals[1],
    mode: 'paused',
    hasReachedFailure: true,
  });
  player.playOrPause();
  play(60);
  expect([player.index, player.mode, ends]).toEqual([2, 'ended', []]);
});

test('a film that has caught up with its check waits for the next act', () => {
  const { player, play, ends } = watching(shown([met], 'recording'));
  play(20);
  expect([player.isWaiting, ends]).toEqual([true, []]);
  player.load(shown([met, met], 'passed'));
  play(13);
  expect([player.mode, ends]).toEqual(['ended', [1]]);
});

test('Skip waits for the check, and then goes to its first failure or to its result', () => {
  const [bad, good] = [watching(shown([met], 'recording')), watching(shown([met], 'recording'))];
  for (const { player } of [bad, good]) player.skip();
  bad.player.load(shown([met, failed, failed], 'recording'));
  good.player.load(shown([met, met], 'passed'));
  expect([bad.player.index, bad.player.hasReachedFailure, bad.ends, good.ends]).toEqual([1, true, [], [1]]);
});

test('with reduced motion, each act is one still that waits for the user', () => {
  const { player, play } = watching(shown([met, met, failed], 'failed', 1), { hasStills: true });
  play(30);
  expect([player.index, player.mode]).toEqual([1, 'paused']);
  player.next();
  expect([player.hasReachedFailure, player.pictureSecond]).toEqual([true, player.current?.timing.arrivals[1]]);
});
