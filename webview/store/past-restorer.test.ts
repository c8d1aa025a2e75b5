// Tests that the view shows the same part of the past after a reload of the window, or says why it can't.
import { describe, expect, test } from 'vitest';
import type { LabState } from '../../lab-cluster/host/protocol.ts';
import { origin } from '../dev/rows.ts';
import { labState } from '../dev/scene.ts';
import { packetFlow } from '../dev/written-flows.ts';
import { pass } from '../testing/browser.ts';
import { type Answers, connect, type View } from '../testing/open-view.ts';
import { scaling, smallScene, WEB, walkOf } from '../testing/pictures.ts';

type Act = (view: View) => unknown;

const START = { eventCount: 900, atUs: origin, inputs: 4 };
const address = { kind: 'workload', name: WEB } as const;
const walk = walkOf(['client'], { flow: packetFlow, verdict: 'It has answered with hunter2.' });
const answers: Answers = {
  shownRequest: ({ span, startUs }) => (span === walk.span && startUs === packetFlow.startUs ? walk : undefined),
  trafficFilm: ({ toUs = origin }) => ({ acts: [{ toUs }], pages: ['hunter2'] }),
  box: () => ({ kind: 'workload', title: 'web', address }),
  whatIfFields: () => ({ trouble: '', fields: [] }),
  beginWhatIf: ({ value }) => ({ stage: 'done', comparison: { changes: [], value }, start: START }),
};
const onTimeline = (timeline: number, more: Partial<NonNullable<LabState['past']>> = {}) =>
  labState({ ...smallScene.lab, past: { timeline, bookmarks: [], ...more } });

const replay: Act = (view) => view.conductor.goToStep(2);
const lookBack: Act = (view) => view.conductor.lookAt(origin + 5);
const showRequest: Act = (view) => view.receive({ type: 'showPacket', walk });

async function watchFilm({ conductor: { films } }: View): Promise<void> {
  await Promise.all([films.watchTraffic(), pass()]);
  films.notePlace({ id: 'traffic', index: 0, second: 7, mode: 'paused' });
}

async function askInBox(view: View): Promise<void> {
  const { whatIfs } = view.conductor.boxes;
  await view.receive({ type: 'showBox', box: address });
  whatIfs.choose();
  await pass();
  whatIfs.set({ field: 'replicas', typed: { replicas: '7' } });
  whatIfs.run();
}

const inTurn =
  (...acts: readonly Act[]): Act =>
  async (view) => {
    for (const act of acts) await act(view);
  };

const SCREENS: readonly (readonly [name: string, act: Act, subject: string, levels: readonly string[]])[] = [
  ['a replay', replay, 'step', []],
  ['a selection in a replay', inTurn(replay, (view) => view.conductor.selectObject(WEB)), 'object', []],
  ['a moment in the past', lookBack, 'cluster-past', []],
  ['the path of a request', showRequest, 'packet', []],
  ['a step of a request', inTurn(showRequest, replay), 'step', []],
  ['Explain', (view) => view.conductor.explain(WEB), 'object', []],
  [
    'a film below the legend',
    inTurn(watchFilm, (view) => view.conductor.showLegend()),
    'cluster-now',
    ['film', 'legend'],
  ],
  ['a What if in a box', askInBox, 'cluster-now', ['box', 'whatIf']],
];

function screenOf({ state }: View): unknown {
  const { subject, goal, isExplained, filmPlace, notice, flow } = state;
  const levels = state.levels.map((level) => (level.kind === 'box' ? level.box : level));
  return JSON.parse(JSON.stringify({ subject, levels, goal, isExplained, filmPlace, notice, root: flow?.root }));
}

async function savedAfter(act: Act): Promise<{ readonly saved: unknown; readonly screen: unknown }> {
  const view = await connect({ ...smallScene, lab: onTimeline(3) }, { answers });
  await act(view);
  await pass();
  return { saved: JSON.parse(JSON.stringify(view.editor.getState())), screen: screenOf(view) };
}

/** The page of a reloaded window loads while its cluster is still starting. */
function startingPage(saved: unknown, changed: Answers = {}): Promise<View> {
  const lab = labState({ phase: 'starting' });
  return connect({ ...smallScene, lab }, { answers: { ...answers, ...changed }, saved, tab: 'none' });
}

async function reloaded(saved: unknown, lab: LabState, changed: Answers = {}): Promise<View> {
  const view = await startingPage(saved, changed);
  await view.receive({ type: 'state', state: lab });
  await pass(300);
  return view;
}

describe('after a reload of the window', () => {
  test.each(SCREENS)('the view has %s again, and has saved none of its data', async (_name, act, subject, levels) => {
    const { saved, screen } = await savedAfter(act);
    const view = await reloaded(saved, onTimeline(3));
    expect([view.state.subject.kind, view.state.levels.map(({ kind }) => kind)]).toEqual([subject, levels]);
    expect(screenOf(view)).toEqual(screen);
    expect(JSON.stringify(saved)).not.toContain('hunter2');
  });

  test('a second reload during the start loses nothing', async () => {
    const { saved, screen } = await savedAfter(replay);
    const savedAgain = (await startingPage(saved)).editor.getState();
    expect(screenOf(await reloaded(savedAgain, onTimeline(3)))).toEqual(screen);
  });

  test('what the user chooses in the meantime stays on screen', async () => {
    let resolve = (_answer: unknown): void => {};
    const promise = new Promise((settle) => (resolve = settle));
    const view = await reloaded((await savedAfter(showRequest)).saved, onTimeline(3), { shownRequest: () => promise });
    view.conductor.selectObject(WEB);
    resolve(walk);
    await pass();
    expect(view.state.subject).toMatchObject({ kind: 'object', scene: { kind: 'cluster-now' } });
  });

  test.each<[string, LabState, Answers]>([
    ['the user has undone something since', onTimeline(4), {}],
    ['the user has done something newer', { ...onTimeline(3), newest: scaling.root + 1000 }, {}],
    ['the cluster is a new one', { ...onTimeline(3), newest: 0 }, {}],
    ['the cluster refuses it', onTimeline(3), { shownRequest: () => Promise.reject(new Error('not in a drill')) }],
  ])('the view shows the present instead of a request if %s', async (_name, lab, changed) => {
    const { state } = await reloaded((await savedAfter(showRequest)).saved, lab, changed);
    expect([state.subject.kind, state.notice, state.problem]).toEqual(['cluster-now', '', '']);
  });
});

describe('if the cluster has restarted without its past', () => {
  const restarted = (reason: 'too-long' | 'stopped' | 'lesson' | 'other-release') => ({
    ...onTimeline(4, { restart: { atUs: origin, reason } }),
    newest: 0,
  });

  test.each<[string, Act]>([
    ['the replay', replay],
    ['the moment that you were looking at', lookBack],
    ['the request’s path', showRequest],
    ['the film', watchFilm],
    ['your What if', askInBox],
    ['the timeline', () => undefined],
  ])('the view says why it has lost %s, until the next action', async (lost, act) => {
    const view = await reloaded((await savedAfter(act)).saved, restarted('too-long'));
    expect([view.state.subject.kind, view.state.notice]).toEqual([
      'cluster-now',
      `Your objects are back, but not ${lost}, because restoring the cluster’s history would have taken too long.`,
    ]);
    await view.lab({ newest: 1 });
    expect(view.state.notice).toBe('');
  });

  test('a What if runs again from its earlier start, but not after a newer action', async () => {
    const { saved } = await savedAfter(askInBox);
    expect((await reloaded(saved, onTimeline(3))).asked('beginWhatIf')).toEqual([expect.stringContaining('900')]);
    const later = { ...onTimeline(3), newest: onTimeline(3).newest + 1 };
    expect((await reloaded(saved, later)).asked('beginWhatIf').join()).not.toContain('900');
  });

  test('it says nothing after Stop Cluster if the present was on screen, or about another cluster', async () => {
    expect((await reloaded((await savedAfter(() => undefined)).saved, restarted('stopped'))).state.notice).toBe('');
    expect((await reloaded((await savedAfter(replay)).saved, restarted('lesson'))).state.notice).toBe('');
  });

  test('it explains the lost replay of a view that an earlier release has saved', async () => {
    const saved = { goal: { at: 'past', timeUs: 5 }, flowStep: 2, root: 1 };
    const { state } = await reloaded(saved, restarted('other-release'));
    expect(state.notice).toBe('Your objects are back, but not the replay, because kubelab has been updated.');
  });
});
