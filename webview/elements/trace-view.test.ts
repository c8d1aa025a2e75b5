// Tests the trace: its lanes, bars and arrows, the scrubber, and what the mouse and the keys select.
import { html } from 'lit';
import { describe, expect, test } from 'vitest';
import type { BookmarkRow } from '../../lab-cluster/host/protocol.ts';
import type { Episode } from '../../lab-cluster/index.ts';
import { origin, span } from '../dev/rows.ts';
import { buildTrace } from '../store/build-trace.ts';
import { shownSteps } from '../store/numbered-steps.ts';
import { numberTrace } from '../store/request-steps.ts';
import { pictureOf } from '../store/subject.ts';
import { click, draw, find, fire, measure, press, texts, values } from '../testing/browser.ts';
import { connect, type View } from '../testing/open-view.ts';
import { outline, Story } from '../testing/outline.ts';
import { chainOf, episodeOf, rejected, scaling, smallScene, WEB } from '../testing/pictures.ts';
import { measuredFont } from '../theme/measure.ts';

const POD = 'pods/shop/web-1';
/** You create a pod. The kubelet pulls its image for a second, reports twice, and a controller looks at the pod. */
const short = episodeOf('apply Pod web-1', [
  span(1, 0, 'input', 'outside', 'apply', POD, 0, 0.1),
  span(2, 1, 'request', 'kubectl', 'create', POD, 0, 10, { code: 201, revision: 1415, decided: 'Create it' }),
  span(3, 2, 'serve', 'kube-apiserver', 'create', POD, 2, 8, { code: 201 }),
  span(4, 3, 'commit', 'etcd-0', 'put', POD, 4, 6, { revision: 1415 }),
  span(5, 4, 'watch', 'kubelet/node-1', 'added', POD, 9, 11),
  span(6, 5, 'decide', 'kubelet/node-1', 'admit', POD, 12, 14),
  span(7, 6, 'decide', 'kubelet/node-1', 'start', POD, 25, 30),
  span(8, 7, 'runtime', 'containerd/node-1', 'pull', POD, 30, 1030),
  span(9, 8, 'decide', 'kubelet/node-1', 'report', POD, 1032, 1040),
  span(10, 4, 'watch', 'node-lifecycle-controller', 'added', 'nodes/node-1', 9, 11),
  span(11, 10, 'decide', 'node-lifecycle-controller', 'check', 'nodes/node-1', 13, 15),
]);
const revisions = [-40, -30, -20, 6, 2000].map((ms, index) => ({ revision: 8 + index, timeUs: origin + ms * 1000 }));
const timeline = { fromUs: 0, toUs: origin + 2_000_000, revisions };

interface Options {
  readonly episode?: Episode | undefined;
  readonly step?: number;
  readonly atMs?: number;
  readonly height?: number;
  readonly detail?: 'story' | 'all';
  readonly bookmarks?: readonly BookmarkRow[];
}

async function show(view: View, { episode, step = 0, atMs, height = 160, detail = 'story', bookmarks = [] }: Options): Promise<void> {
  const trace = episode && buildTrace(episode);
  const steps = shownSteps({ trace, detail });
  await draw(html`<kl-trace .conductor=${view.conductor} .trace=${trace && numberTrace(trace, steps)} .steps=${steps} .step=${step}
    .timeline=${timeline} .bookmarks=${bookmarks} .cursorUs=${atMs === undefined ? -1 : origin + atMs * 1000} .nowUs=${origin + 20_000}
    .width=${700} .height=${height} .choiceWidth=${96} .font=${measuredFont()}></kl-trace>`);
}

async function open(options: Options): Promise<View> {
  const view = await connect({ ...smallScene, episode: options.episode });
  await show(view, options);
  return view;
}

/** The step that the view shows and its instant in ms, or `live`. */
function shown({ state }: View): string {
  const { at, step } = pictureOf(state);
  return at.at === 'live' ? 'live' : `step ${step} at ${(at.timeUs - origin) / 1000}`;
}

describe('the trace', () => {
  test('has a lane for each component, and hollow bars for what comes after the shown instant', async () => {
    const view = await open({ episode: short });
    const story = new Story();
    story.show('live', '.trace');
    const mark = { id: 1, name: 'before', timeUs: origin - 30_000, revision: 9, isHere: true, isFork: false, isExact: true };
    const bookmarks = [mark, { ...mark, name: 'earlier try', isHere: false, leftUs: origin - 20_000 }];
    const pending = episodeOf('apply Deployment web', [span(2, 0, 'request', 'kubectl', 'create', WEB, 0, 0, { endUs: -1 })], {
      truncated: true,
    });
    const scenes: Record<string, Options> = {
      'step 1, with bookmarks': { episode: short, step: 1, atMs: 4, bookmarks },
      'step 2': { episode: short, step: 2, atMs: 12 },
      'a rejected request': { episode: rejected('no') },
      'a request without an answer, before it began': { episode: pending, atMs: -30 },
      'no request': {},
    };
    for (const [title, options] of Object.entries(scenes)) {
      await show(view, options);
      story.changes(title, '.trace');
    }
    await story.matches(import.meta.dirname, 'trace');
  });

  test('draws the line of the instant from the start of the request until 10 ms after its end', async () => {
    const view = await open({ episode: short });
    const lines = [];
    for (const atMs of [-0.001, 0, 1050, 1050.001]) {
      await show(view, { episode: short, atMs });
      lines.push(values('.now', 'd'));
    }
    expect(lines).toEqual([[], ['M172 0V108'], ['M668 0V108'], []]);
  });

  test('draws all of 80 arrows, and of more only those that lead to the current step', async () => {
    const chain = (length: number) => chainOf(...Array.from({ length }, (_, index) => (index % 2 === 0 ? 'a-controller' : 'b-controller')));
    const fromServer = (episode: Episode) => ({
      ...episode,
      spans: [...episode.spans, span(3, 2, 'serve', 'kube-apiserver', 'create', WEB, 1, 2)],
    });
    const view = await open({ episode: fromServer(chain(79)), detail: 'all', step: 4 });
    expect(texts('.arrow')).toHaveLength(80);
    await show(view, { episode: fromServer(chain(80)), detail: 'all', step: 4 });
    expect(values('.arrow', 'class')).toEqual(['arrow lit watch', 'arrow current watch']);
  });

  test('says how many lanes are out of sight, scrolls to them, and to the lane of the current step', async () => {
    const view = await open({ episode: scaling, height: 134 });
    const lanes = find('.lanes');
    const seen = [];
    for (let clicks = 0; clicks < 3; clicks++) {
      seen.push(...outline('.note'));
      await click('.note');
      await fire(lanes, 'scroll');
    }
    expect(seen).toEqual(
      ['6 more lanes below', '2 more lanes below', '6 lanes above'].map((text) => `button.note.muted @_,110 _x24 (${text})`),
    );
    const tops = [];
    for (const step of [2, 4, 3, 5, 1]) {
      await show(view, { episode: scaling, height: 134, step });
      tops.push(lanes.scrollTop);
    }
    expect([tops, lanes.tabIndex]).toEqual([[0, 48, 48, 48, 0], 0]);
    lanes.scrollTop = 48;
    await show(view, { episode: scaling, height: 134, step: 1 });
    expect(lanes.scrollTop).toBe(48);
  });

  test('names the bar under the mouse, and a click shows its step or its instant', async () => {
    const view = await open({ episode: short });
    measure(find('.sheet'), { left: 100, top: 50 });
    const points = {
      'your request': [180, 9],
      'a commit': [250, 45],
      'no step': [380, 81],
      'beside the bars': [420, 9],
      'a name': [171, 99],
    };
    const seen: Record<string, readonly string[]> = {};
    for (const [name, [x = 0, y = 0]] of Object.entries(points)) {
      view.conductor.returnToLive();
      await fire('.sheet', 'pointermove', { clientX: x + 100, clientY: y + 50 });
      await click('.sheet', { clientX: x + 100, clientY: y + 50 });
      seen[name] = [find('.sheet').title, shown(view)];
    }
    expect(seen).toEqual({
      'your request': ['1  create pod, 10 ms\nCreate it', 'step 1 at 10'],
      'a commit': ['2 ms, revision 1\u202f415', 'step 1 at 6'],
      'no step': ['2 ms', 'step 1 at 15'],
      'beside the bars': ['', 'step 1 at 16.653'],
      'a name': ['', 'live'],
    });
  });

  test('moves through the steps with the up and down keys, unless the lanes have the focus', async () => {
    const view = await open({ episode: scaling });
    const seen = [];
    for (const [step, key] of [
      [0, 'ArrowUp'],
      [3, 'ArrowUp'],
      [3, 'ArrowDown'],
      [1, 'ArrowUp'],
      [5, 'ArrowDown'],
    ] as const) {
      await show(view, { episode: scaling, step });
      find('.trace').focus();
      seen.push([await press(key), pictureOf(view.state).step]);
    }
    expect(seen).toEqual([5, 2, 4, 1, 5].map((step) => [true, step]));
    expect([await press('ArrowLeft'), await fire('.lanes', 'keydown', { key: 'ArrowUp' })]).toEqual([false, false]);
  });
});

test('dragging the scrubber shows the nearest revision, and the live cluster at its right end', async () => {
  const view = await open({});
  const drags: boolean[] = [];
  document.body.addEventListener('scrub', (event) => drags.push((event as CustomEvent<boolean>).detail));
  measure(find('.scrubber'), { left: 10 });
  const seen = [];
  const moves = [
    ['move', 300],
    ['down', 159],
    ['down', 160],
    ['move', 280],
    ['move', 900],
    ['move', 470],
    ['up', 470],
    ['move', 280],
  ] as const;
  for (const [type, x] of moves) {
    await fire('.scrubber', `pointer${type}`, { clientX: x + 10, pointerId: 1 });
    seen.push(`${shown(view)}, thumb at ${find('.thumb').getAttribute('cx')}`);
  }
  expect(seen).toEqual([
    'live, thumb at 572',
    'live, thumb at 572',
    'step 0 at -40, thumb at 172',
    'step 0 at -30, thumb at 280',
    'live, thumb at 572',
    'step 0 at 6, thumb at 470',
    'step 0 at 6, thumb at 572',
    'step 0 at 6, thumb at 572',
  ]);
  expect([drags, find('.scrubber').hasPointerCapture(1)]).toEqual([[true, true, true, true, false], true]);
});
