// Tests the path of a request in the view: how it opens and closes, its steps, its card, and what a drill hides.
import { expect, test, vi } from 'vitest';
import type { Flow } from '../../../lab-cluster/pictures/flow-types.ts';
import { madeUpCall, madeUpCause, madeUpPath } from '../../../lab-cluster/testing/explanations/made-up-paths.ts';
import { packetFlow } from '../../dev/written-flows.ts';
import type { Tab } from '../../protocol.ts';
import { button, click, pass, press, texts } from '../../testing/browser.ts';
import { choose, evidence } from '../../testing/frame.ts';
import { openView } from '../../testing/open-view.ts';
import * as the from '../../testing/pictures.ts';

const place = { object: 'services/shop/api', path: ['spec', 'ports', 0, 'targetPort'] };
const cause = madeUpCause('3000 closed', {
  fields: [
    { title: 'Service api', name: 'targetPort', value: '3000', place },
    { title: 'The process', name: 'listens on', value: '8080' },
  ],
  fix: { label: 'Edit targetPort', place },
  alternative: { label: 'Send to db', order: { service: 'shop/db' } },
});
const path = madeUpPath([madeUpCall('web'), madeUpCall('api', { parent: 0 })], {
  again: { service: 'shop/web' },
  failure: { call: 1, station: 'port', cause },
});
const steps = packetFlow.steps.map((step, call) => ({
  ...step,
  place: call < 2 ? { call } : ({ call: 1, station: 'answer' } as const),
}));
const flow: Flow = { ...packetFlow, path, steps };
const walk = the.walkOf(['client'], { flow });
const shown = () => texts('.crumb-here b,.step[aria-current] i');

async function open(tab: Tab = 'cluster', line = '') {
  const view = await openView(the.smallScene, {
    tab,
    api: { findLine: () => Promise.resolve(line) },
    answers: { packet: () => walk, failedRequest: () => walk, flow: () => flow },
  });
  await import('../box-code.ts');
  await view.receive({ type: 'packetSeen', walk });
  await vi.dynamicImportSettled();
  await pass(50);
  return view;
}

test.each(['cluster', 'application'] as const)(
  'opens over the tab %s at the deciding step, and returns to that tab',
  async (tab) => {
    const view = await open(tab);
    expect([...shown(), ...texts('.card-sentence')]).toEqual(['Request to web', '2', 'The cause is: 3000 closed.']);
    await click(button('Back'));
    expect([shown(), view.state.tabs.tab]).toEqual([[], tab]);
  },
);

test.each([
  ['The next task', 'cluster-now'],
  ['This task', 'packet'],
])('after a question in "%s", the view shows %s', async (title, kind) => {
  const view = await open();
  const strip = { place: 'Lesson', title: 'This task', hidesCauses: false };
  for (const each of [strip, { ...strip, title, hidesAnswer: true }, { ...strip, title }])
    await view.editorState({ lesson: each });
  expect(view.state.subject.kind).toBe(kind);
});

test('a loop does not reopen the path that the user has left, but a later request does', async () => {
  const view = await open();
  await press('Escape');
  for (const [pauseMs, kind] of [
    [3000, 'cluster-now'],
    [3000, 'cluster-now'],
    [5000, 'packet'],
  ] as const) {
    await pass(pauseMs);
    await view.receive({ type: 'packetSeen', walk });
    expect(view.state.subject.kind).toBe(kind);
  }
});

test('the keys and a click on a folded Service open another connection', async () => {
  await open();
  await press('ArrowLeft');
  expect([shown()[1], texts('kl-box text').includes('selects app=web')]).toEqual(['1', true]);
  await click('.box-part[data-id="service 1"]');
  expect([shown()[1], texts('kl-box text').includes('selects app=api')]).toEqual(['2', true]);
});

test('the card leads to the line of a field, and sends requests', async () => {
  const view = await open('cluster', 'api.yaml:34');
  view.sent();
  await pass();
  expect(texts('.card .evidence-source')).toEqual(['api.yaml, line 34']);
  await choose('Show targetPort in the YAML');
  await click(button('Edit api.yaml'));
  for (const name of ['Send to db', 'Send 10', 'Send again']) await choose(name);
  expect(view.sent()).toEqual(['look', 'edit'].map((purpose) => ({ type: 'showField', place, purpose })));
  expect(view.asked('packet')).toEqual([
    'packet {"service":"shop/db"}',
    'packet {"service":"shop/web","count":10}',
    'packet {"service":"shop/web"}',
  ]);
});

test('a failed request of steady traffic opens from the card and from the timeline', async () => {
  const { conductor } = await open();
  for (const show of [
    () => conductor.accept({ do: 'showFailedRequest', object: 'services/shop/api' }),
    () => conductor.replays.showAction(flow.root),
  ]) {
    await press('Escape');
    show();
    await pass(50);
    expect(shown()).toEqual(['Request to web', '2']);
  }
});

test('a new request replaces a path that was opened from the timeline', async () => {
  const view = await open();
  await press('Escape');
  view.conductor.replays.showAction(flow.root);
  await pass(5000);
  expect(view.state.subject).toMatchObject({ kind: 'step', walk: undefined });
  await view.receive({ type: 'packetSeen', walk });
  expect(view.state.subject.kind).toBe('packet');
});

test('saves the path, or the sequence', async () => {
  const view = await open('application');
  for (const kind of ['request', 'sequence']) {
    if (kind === 'sequence') await choose('Sequence');
    view.conductor.savePicture();
    await vi.dynamicImportSettled();
    await pass();
    expect(view.sent().at(-1)).toMatchObject({ type: 'savePicture', pictures: [{ kind }] });
  }
});

test('a drill hides the cause in the picture, the text and the explanation', async () => {
  const view = await open();
  await press('t');
  expect(texts('.text-view li').join()).toContain('failed here: 3000 closed');
  await view.editorState({ lesson: { place: 'Drill', title: 'Drill', hidesCauses: true } });
  for (const key of ['w', 't', 'w']) {
    await press(key);
    expect(document.body.textContent).not.toMatch(/3000|api-0/);
  }
});

test('sets two values side by side only if they should be equal', async () => {
  const fields = [
    { title: 'Service api', name: 'externalTrafficPolicy', value: 'Local', place },
    { title: 'The ready pods have', name: 'nodeName', value: 'node-3', isContext: true },
  ] as const;
  const other: Flow = {
    ...flow,
    path: { ...path, failure: { call: 1, station: 'port', cause: { ...cause, fields } } },
  };
  const view = await open();
  expect(evidence()).toEqual(['Service api: targetPort: 3000', 'The process: listens on: 8080']);
  await view.receive({ type: 'packetSeen', walk: the.walkOf(['client'], { flow: other }) });
  await pass(50);
  expect([evidence(), texts('mark.wrong,mark.right')]).toEqual([['Service api: externalTrafficPolicy: Local'], []]);
});

test('marks neither value as wrong if a policy has dropped the request', async () => {
  const failure = { call: 1, station: 'port', cause: { ...cause, blames: 'policy' } } as const;
  const view = await open();
  expect(texts('mark.wrong,mark.right')).toEqual(['3000', '8080']);
  await view.receive({
    type: 'packetSeen',
    walk: the.walkOf(['client'], { flow: { ...flow, path: { ...path, failure } } }),
  });
  await pass(50);
  expect(evidence()).toEqual(['Service api: targetPort: 3000', 'The process: listens on: 8080']);
  expect(texts('mark.wrong,mark.right')).toEqual([]);
});

test('in a drill, a request from the terminal opens no path, but it replaces the answer that is open', async () => {
  const view = await open();
  await view.editorState({ lesson: { place: 'Drill', title: 'Drill', hidesCauses: true } });
  const newer = { ...walk, span: walk.span + 1 };
  await view.receive({ type: 'packetSeen', walk: newer });
  expect(view.state.subject).toEqual({ kind: 'packet', walk: newer });
  view.conductor.returnToLive();
  await pass(60_000);
  await view.receive({ type: 'packetSeen', walk: { ...walk, span: walk.span + 2 } });
  expect(view.state.subject.kind).toBe('cluster-now');
});

test('in a drill, the buttons of the bar run the cluster while an answer is open', async () => {
  const view = await open();
  expect(view.conductor.time.isReplay).toBe(true);
  await view.editorState({ lesson: { place: 'Drill', title: 'Drill', hidesCauses: true } });
  expect(view.conductor.time.isReplay).toBe(false);
});

test("a drill shows a request's answer, and an open question doesn't", async () => {
  const view = await open();
  const isAnswerShown = async (hiding: { readonly hidesCauses: boolean; readonly hidesAnswer?: true }) => {
    await view.editorState({ lesson: { place: 'Task', title: 'Task', ...hiding } });
    return [view.state.subject.kind, document.querySelector('kl-architecture') === null];
  };
  expect(await isAnswerShown({ hidesCauses: true })).toEqual(['packet', true]);
  expect(await isAnswerShown({ hidesCauses: false, hidesAnswer: true })).toEqual(['packet', false]);
});
