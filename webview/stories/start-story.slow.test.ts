// Tests what the view shows while no cluster runs: how to start one, the progress, and a failure.
import { expect, test } from 'vitest';
import { labState } from '../dev/scene.ts';
import { empty, failed } from '../dev/written.ts';
import { button, click, texts } from '../testing/browser.ts';
import { choose, evidence } from '../testing/frame.ts';
import { openView } from '../testing/open-view.ts';

const boot = [
  { part: 'etcd', text: 'ready', done: true },
  { part: 'API server', text: 'waiting', done: false },
];
const progress = ['Running: etcd', 'Next: API server: waiting'];

test.each([
  [null, ['No cluster is running. Start one, and watch each component come up.']],
  [labState({ phase: 'starting', boot: [] }), ['Your cluster is starting.']],
  [labState({ phase: 'starting', boot }), ['Your cluster is starting.', ...progress]],
  [
    labState({ phase: 'failed', failure: 'The disk is full.', boot }),
    ['The cluster could not start. The disk is full.', ...progress],
  ],
])('the card says how far the start has come (%#)', async (state, expected) => {
  const view = await openView(empty, { width: 600, height: 600 });
  await view.receive({ type: 'state', state });
  expect([...texts('.card-sentence'), ...evidence()]).toEqual(expected);
});

test('its buttons start a cluster and open the sample, below the diagram', async () => {
  const view = await openView(empty, { width: 600, height: 600 });
  expect(texts('kl-architecture')[0]).toContain('API server');
  await click(button('Start a 3-node cluster'));
  await choose('Open the sample');
  await view.receive({ type: 'state', state: failed.lab });
  await click(button('Start again'));
  expect(view.sent()).toEqual([{ type: 'startCluster' }, { type: 'openSample' }, { type: 'startCluster' }]);
});

test('with a manifest on screen, the main button applies it', async () => {
  const view = await openView(empty, { width: 600, height: 600 });
  await view.editorState({ firstStep: { kind: 'applyFile', name: 'web.yaml' }, isClusterExpected: false });
  await view.receive({ type: 'state', state: null });
  await click(button('Apply File'));
  expect(texts('.card-sentence')).toEqual(['No cluster is running. Apply web.yaml, and one starts for you.']);
  expect(view.sent()).toEqual([{ type: 'applyFirst' }]);
});

test('while the editor switches to another cluster, the card says that it is starting', async () => {
  const view = await openView(empty, { width: 600, height: 600, tab: 'none' });
  await view.editorState({ firstStep: { kind: 'openSample' }, isClusterExpected: true });
  await view.receive({ type: 'state', state: null });
  expect(texts('.card-sentence')).toEqual(['Your cluster is starting.']);
  expect(texts('kl-architecture'), 'the Application picture will follow').toEqual([]);
});

test('a saved cluster is offered to be continued, and nothing claims to be now', async () => {
  const view = await openView(empty, { width: 600, height: 600 });
  await view.editorState({ firstStep: { kind: 'applyFolder' }, isClusterSaved: true });
  await view.receive({ type: 'state', state: null });
  expect(texts('.card-sentence')).toEqual(['Your cluster is saved. Continue where you left off.']);
  expect(texts('.clock-chip')).toEqual([]);
  await click(button('Continue my cluster'));
  expect(view.sent()).toEqual([{ type: 'startCluster' }]);
});
