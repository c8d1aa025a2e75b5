// Tests the glyphs that move along the lines of both pictures: requests, watch events, commits and packets.
import { beforeEach, describe, expect, test, vi } from 'vitest';
import type { Episode } from '../../lab-cluster/index.ts';
import { type Browser, find, openBrowser, pass } from '../testing/browser.ts';
import { drawStage, playStep } from '../testing/draw-stage.ts';
import { outline, Story } from '../testing/outline.ts';
import { chainOf, nodes, scaling, throughWebhooks, walkOf } from '../testing/pictures.ts';

let browser: Browser;
beforeEach(() => void (browser = openBrowser()));

const shown = () => outline('kl-messages>*');
const walk = walkOf(['9fjtl@node-1', 'node-1', 'x2kqp@node-2']);

describe.each(['sideways', 'upright'] as const)('in the %s picture', (form) => {
  test('a watch event moves to the component, and then its request moves to the API server', async () => {
    const story = new Story();
    const play = async (title: string, episode: Episode, number: number) => {
      await playStep(episode, number, 100);
      const moves = browser.motions.map(({ frames, options }) => `${frames[1]?.['transform']} after ${options.delay} ms`);
      story.add(
        title,
        shown().map((glyph, index) => `${glyph} ${moves[index]}`),
      );
      await pass(185);
      expect(shown()).toEqual([]);
    };
    await drawStage(form, { episode: scaling });
    const steps = { you: 1, 'the API server': 2, etcd: 3, 'a controller': 4, 'the kubelet': 7, 'the runtime': 8, 'kube-proxy': 12 };
    for (const [title, number] of Object.entries(steps)) await play(title, scaling, number);
    await play('a controller without a line', chainOf('ttl-controller'), 2);
    await drawStage(form, { episode: throughWebhooks('policy'), step: 2 });
    await play('a webhook', throughWebhooks('policy'), 3);
    const many = chainOf(...['namespace', 'endpoints', 'replicaset', 'deployment', 'ttl'].map((name) => `${name}-controller`));
    await drawStage(form, { episode: many, step: 6 });
    await play('the fifth controller of a request', many, 6);
    await drawStage(form, { rows: nodes(2, ['kube-scheduler']) });
    await play('a scheduler that is down', scaling, 6);
    await story.matches(import.meta.dirname, `messages-${form}`);
  });

  test('a packet moves there and back, a lost one only there, and a packet stops when its way is gone', async () => {
    const motions = () => browser.motions.map(({ frames, options }) => [frames.map((frame) => frame['offsetDistance']), options.duration]);
    await drawStage(form, { walk });
    await drawStage(form, { walk, selected: 'etcd-0' });
    expect(motions()).toEqual([[['0%', '100%', '100%', '0%'], 3200]]);
    await drawStage(form, { walk: { ...walk, outcome: 'refused' } });
    expect([motions(), shown().length]).toEqual([[[['0%', '100%'], 1600]], 1]);
    await drawStage(form);
    expect([motions(), shown()]).toEqual([[], []]);
  });
});

test('the resting packet is hidden until the last moving one has arrived', async () => {
  const isHidden = () => find('.map').classList.contains('in-transit');
  await drawStage('sideways', { walk });
  await drawStage('sideways', { walk: { ...walk } });
  expect(isHidden()).toBe(true);
  await pass(3200);
  expect(isHidden()).toBe(false);
});

test('at high speed a line is marked for 0.9 s, and twice as many messages make it 1 px thicker, up to 6 px', async () => {
  await drawStage('sideways');
  const seen = [];
  for (let count = 1; count <= 32; count++) {
    await playStep(scaling, 1, 0);
    if (Number.isInteger(Math.log2(count))) seen.push(...shown());
  }
  expect(seen).toEqual(['37 32x2', '36.5 32x3', '36 32x4', '35.5 32x5', '35 32x6', '35 32x6'].map((box) => `i.busy-edge @164,${box}`));
  await pass(800);
  await playStep(scaling, 1, 0);
  await playStep(scaling, 3, 0);
  await pass(899);
  expect(shown()).toEqual(['i.busy-edge @164,35 32x6', 'i.busy-edge @273,422 2x14']);
  await pass(1);
  expect(shown()).toEqual([]);
  await playStep(scaling, 1, 0);
  expect(shown()).toEqual(['i.busy-edge @164,37 32x2']);
});

test('at most twelve glyphs move at once, and further messages mark their line', async () => {
  await drawStage('upright');
  for (let count = 0; count < 13; count++) await playStep(scaling, 1, 100);
  expect([browser.motions.length, outline('.busy-edge').length]).toEqual([12, 1]);
  await pass(100);
  await playStep(scaling, 1, 100);
  expect(browser.motions).toHaveLength(1);
});

test('nothing moves if the system asks for reduced motion', async () => {
  vi.stubGlobal('matchMedia', () => ({ matches: true }));
  await drawStage('upright', { walk });
  await drawStage('upright');
  await playStep(scaling, 4, 100);
  expect([browser.motions, outline('.busy-edge').length]).toEqual([[], 2]);
});

test('a hidden page shows no messages', async () => {
  vi.spyOn(document, 'hidden', 'get').mockReturnValue(true);
  await drawStage('upright', { walk });
  await playStep(scaling, 3, 100);
  expect(shown()).toEqual([]);
});
