// Tests the workloads below the picture: their rings, texts and pages.
import { html } from 'lit';
import { beforeEach, expect, test } from 'vitest';
import type { LoopRow, PodRow } from '../../lab-cluster/index.ts';
import { button, click, draw, openBrowser, texts } from '../testing/browser.ts';
import { Story } from '../testing/outline.ts';
import { loop, pictureWith, WEB, webPod } from '../testing/pictures.ts';
import { measuredFont } from '../theme/measure.ts';

beforeEach(() => void openBrowser());

function show(loops: readonly LoopRow[], { width = 1200, tall = false, pods = [] as readonly PodRow[] } = {}): Promise<void> {
  return draw(html`<kl-loops .loops=${loops} .pods=${pictureWith({ pods }).pods} .width=${width} .tall=${tall} .selected=${WEB}
    .font=${measuredFont()}></kl-loops>`);
}

test('a ring has a segment for each of up to eight pods, and is one arc for more', async () => {
  const story = new Story();
  for (const [actual, desired] of [
    [0, 0],
    [0, 1],
    [1, 2],
    [7, 8],
    [3, 9],
    [9, 9],
    [12, 9],
  ] as const) {
    await show([loop('web', actual, desired)]);
    story.show(`${actual} of ${desired}`, '.loop svg');
  }
  await story.matches(import.meta.dirname, 'loops-rings');
});

test('a workload says what is missing, why it fails, or how far its rollout is', async () => {
  const loops = [
    loop('web', 2, 2),
    loop('api', 0, 2, { health: 'broken', healthReason: 'ErrImagePull', reason: '2 ErrImagePull' }),
    loop('db', 1, 3, { kind: 'StatefulSet', reason: 'one after the other' }),
    loop('dns', 0, 2, { namespace: 'kube-system', reason: '2 Pending' }),
    loop('cache', 1, 1),
  ];
  const pods = [webPod('a', 'node-1', { version: 'old' }), webPod('b', 'node-1', { version: 'new' })];
  const story = new Story('svg');
  const scenes = { wide: { pods }, 'wide and tall': { tall: true }, narrow: { width: 640 }, 'narrow and tall': { width: 600, tall: true } };
  for (const [title, options] of Object.entries(scenes)) {
    await show(loops, options);
    story.changes(title, '.loops');
  }
  await show([]);
  story.show('none', '.loops');
  await show([], { tall: true });
  story.show('none, tall', '.loops');
  await story.matches(import.meta.dirname, 'loops-texts');
});

test('workloads without room are on further pages, those that lack pods first', async () => {
  await show([loop('a', 1, 1), loop('b', 0, 1, { namespace: 'kube-system' }), loop('c', 0, 1), loop('d', 1, 1), loop('e', 1, 1)], {
    width: 260,
  });
  const pages = [];
  for (const hidden of [3, 3, 4, 3]) {
    pages.push(texts('.first-line').join(''));
    await click(button(`${hidden} more`));
  }
  expect(pages).toEqual(['ca', 'de', 'b', 'ca']);
});
