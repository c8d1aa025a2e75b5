// Tests the bar: the places of its marks, dragging, its keys, the steps of an action, and the ways out of the past.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scalingFlow } from '../dev/written-flows.ts';
import { button, click, draw, enter, find, fire, openBrowser, press, texts, values } from '../testing/browser.ts';
import { choose } from '../testing/frame.ts';
import { type Answers, openView, withPicture } from '../testing/open-view.ts';
import * as the from '../testing/pictures.ts';
import { instantAt, layOutAxis, type Mark, marksOf, xOf } from './axis.ts';
import { distinctWordings } from './mark-names.ts';
import { stepTrack } from './step-track.ts';

const open = (answers: Answers = {}) =>
  openView(withPicture(the.smallScene, the.nodeOff), { width: 700, height: 400, answers });

test('marks never overlap or leave the track, and a drag to the right never goes back in time', async () => {
  const labels = fc.array(fc.string({ minLength: 1, maxLength: 40 }), { minLength: 1, maxLength: 30 });
  const timeline = {
    fromUs: 0,
    toUs: 300,
    revisions: Array.from({ length: 100 }, (_, revision) => ({ revision, timeUs: revision * 3 })),
  };
  await fc.assert(
    fc.property(labels, fc.nat(3), fc.integer({ min: 200, max: 1500 }), (names, due, width) => {
      const all = names.map(
        (name, at): Mark => ({
          kind: at < names.length - due ? 'action' : 'due',
          timeUs: at * 10,
          labels: [name, name.slice(0, 8)],
        }),
      );
      const axis = layOutAxis(all, width, (text) => text.length * 7);
      const edges = [0, ...axis.marks.flatMap((mark) => [mark.x - mark.width / 2, mark.x + mark.width / 2]), width];
      expect(edges.every((edge, at) => edge > (edges[at - 1] ?? 0) - 0.01)).toBe(true);
      expect(
        axis.marks.every(({ kind, x, timeUs }) => (kind === 'due' ? x > axis.nowX : xOf(axis, timeline, timeUs) === x)),
      ).toBe(true);
      const instants = Array.from({ length: 21 }, (_, at) => instantAt(axis, timeline, (at * width) / 20) ?? 999);
      expect([instants[0], instants.at(-1), instants]).toEqual([0, 999, instants.toSorted((a, b) => a - b)]);
    }),
  );
});

test('live, it shows actions and deadlines, skips to them, and sets the speed', async () => {
  const view = await open();
  expect(texts('.mark')).toEqual(['start', 'apply Deployment web', 'NotReady', 'Eviction']);
  for (const name of ['Skip ahead', 'Eviction', 'Pause cluster', 'Next']) await click(button(name, '.time-bar'));
  await choose('Speed', 'max');
  expect(view.asked()).toEqual(['skip {"ms":32500}', 'skip {"ms":332500}', 'pause', 'step', 'speed {"speed":"max"}']);
});

test('a command right after a fault is not marked as a fault', () => {
  const actions = [1, 2].map((root) => ({ root, title: '', startUs: the.small.timeUs }));
  const view = the.stateWith({ faults: [the.fault(1, 'pause', { beganUs: the.small.timeUs })] }, { actions });
  expect(marksOf(view).map(({ kind }) => kind)).toEqual(['start', 'fault', 'action']);
});

test.each([
  ['a drill', { hidesCauses: true }],
  ['an open question', { hidesCauses: false, hidesAnswer: true }],
])('%s hides the deadlines, and Skip ahead then advances ten seconds', async (_, hiding) => {
  const view = await open();
  await view.editorState({ lesson: { place: '', title: '', ...hiding } });
  await click(button('Skip ahead', '.time-bar'));
  expect([texts('.mark.due'), view.asked()]).toEqual([[], ['skip {"ms":10000}']]);
});

test('an action opens its steps, Continue from here forks at a step, and the menu keeps the old future', async () => {
  const left = { id: 7, name: 'before', timeUs: 9, revision: 9, isHere: false, isFork: true, isExact: true };
  const arrive = () => ({ state: { ...the.smallScene.lab, past: { timeline: 2, bookmarks: [left] } } });
  const view = await open({ fork: arrive, goToBookmark: arrive });
  await click('.mark.action');
  await click(button('Step 3'));
  await press('ArrowRight');
  expect([values('.step[aria-current]', 'data-number'), texts('.crumb-here')]).toEqual([
    ['4'],
    ['apply Deployment web'],
  ]);
  for (const name of ['Continue from here', 'Return to the timeline you left']) await choose(name);
  expect([view.asked(), texts('.clock-chip')]).toEqual([
    [`fork {"timeUs":${scalingFlow.steps[3]?.atUs}}`, 'goToBookmark {"id":7}'],
    ['Now'],
  ]);
});

test('a drag looks back and returns to the present at the right end, and the keys move by revisions and marks', async () => {
  const view = await open();
  Object.assign(find('.history'), { setPointerCapture: () => undefined });
  const seen = [];
  for (const [type, fields] of [
    ['pointerdown', { button: 0, clientX: 0 }],
    ['pointermove', { clientX: 900 }],
    ['pointerup', {}],
    ['pointermove', { clientX: 0 }],
    ['keydown', { key: 'PageUp' }],
    ['keydown', { key: 'ArrowRight' }],
    ['keydown', { key: 'PageDown' }],
  ] as const) {
    await fire('.rail', type, fields);
    seen.push(view.state.goal.at === 'past' ? view.state.goal.timeUs : 'live');
  }
  expect(seen).toEqual([0, 'live', 'live', 'live', the.scaling.startUs, the.scaling.startUs + 8000, 'live']);
});

test.each([
  [1, '1 2 3 +2'],
  [3, '2 3 4 +1'],
  [5, '3 4 5'],
])('a short track at step %i shows %s', async (step, expected) => {
  openBrowser();
  await draw(stepTrack({ kind: 'steps', flow: scalingFlow, current: step }, 100, () => undefined));
  expect(texts('li i,li.further').join(' ')).toBe(expected);
});

test('skips one day towards a deadline that is a week away', async () => {
  const view = await open();
  view.conductor.time.skipTo(7 * 86_400e6);
  expect(view.asked()).toEqual(['skip {"ms":86400000}']);
});

test('dots of different actions differ without a number', () => {
  const titles = [
    'apply a.yaml',
    'apply b.yaml',
    'apply b.yaml',
    'scale Deployment web',
    'create Service web',
    'create Deployment web',
  ];
  const all = distinctWordings(titles);
  expect(all.map((names) => names.at(-1))).toEqual([
    'apply a.yaml',
    'apply b.yaml',
    'apply b.yaml',
    'scale',
    'create Service web',
    'create Deployment web',
  ]);
  expect(distinctWordings(['set image web', 'rollout undo web']).map((names) => names.at(-1))).toEqual([
    'set image',
    'rollout undo',
  ]);
  expect(distinctWordings(['failed to http://web/: 502'])[0]?.[1]).toBe('failed to web/: 502');
});

test("a refused read and the cluster's own work get dots without taking the view, and other reads are in the list", async () => {
  const rows = [
    { root: 94, kind: 'cluster', title: 'restart Pod web', times: 3 },
    { root: 92, kind: 'refused', title: 'list nodes' },
    { root: 91, kind: 'cluster', title: 'restart Pod web' },
    { root: 90, kind: 'read', title: 'list pods' },
  ].map((row) => ({ ...row, startUs: the.scaling.startUs + row.root }));
  const answers: Answers = { actions: () => rows, flow: ({ root }) => ({ ...scalingFlow, root }) };
  const view = await openView(the.smallScene, { width: 1000, height: 400, answers });
  expect([texts('.mark').slice(2), view.state.flow?.root]).toEqual([
    ['refused list nodes', 'restart Pod web ×3'],
    the.scaling.root,
  ]);
  await enter('.action-list select', '90');
  expect([view.state.flow?.root, view.state.subject.kind]).toEqual([90, 'step']);
});

test('a request takes the place of its exec, with the verb of the user and a cross if it has failed', async () => {
  const sent = {
    root: 96,
    kind: 'packet',
    title: 'request to web',
    label: 'curl web',
    hasFailed: true,
    startUs: the.scaling.startUs + 1,
    session: the.scaling.root,
  };
  const answers: Answers = { actions: () => [sent], flow: ({ root }) => ({ ...scalingFlow, root }) };
  const view = await openView(the.smallScene, { width: 1000, height: 400, answers });
  expect(texts('.mark')).toEqual(['start', 'curl web']);
  await click('.mark.failure');
  expect(view.state.flow?.root).toBe(96);
});
