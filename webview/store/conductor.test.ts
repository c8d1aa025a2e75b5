// Tests what the view asks of the extension and what it shows next, for each action of the user and each message of the
// extension.
import { describe, expect, test } from 'vitest';
import type { BookmarkRow } from '../../lab-cluster/host/protocol.ts';
import { nothing, origin, span } from '../dev/rows.ts';
import { labState } from '../dev/scene.ts';
import { pass } from '../testing/browser.ts';
import { type Answers, connect, type View } from '../testing/open-view.ts';
import { NEW_POD, rejected, scaling, small, smallScene, WEB, walkOf } from '../testing/pictures.ts';
import { pictureOf, selectedName } from './subject.ts';
import { scalingFlow } from '../dev/written-flows.ts';

const NOW = small.timeUs;
const mark = (id: number, timeUs: number, isHere = true): BookmarkRow => ({
  id,
  name: `mark ${id}`,
  timeUs,
  revision: id,
  isHere,
  isFork: false,
  isExact: true,
});
const onTimeline = (timeline: number, ...bookmarks: readonly BookmarkRow[]) =>
  labState({ ...smallScene.lab, past: { timeline, bookmarks } });
const open = (answers: Answers = {}, lab = smallScene.lab) => connect({ ...smallScene, lab }, { answers });
const withoutRequest = (answers: Answers = {}) => connect({ ...smallScene, episode: undefined }, { answers });
const failing = (text: string) => () => Promise.reject(new Error(text));
const walk = walkOf(['client']);

/** The kind of the subject, its step, and whether a replay runs. */
function shown({ state }: View): string {
  return [state.subject.kind, pictureOf(state).step || '', state.playing ? 'playing' : ''].filter(Boolean).join(' ');
}

/** Runs each action, and returns what the view shows after it. */
async function after(view: View, ...actions: readonly (() => unknown)[]): Promise<readonly string[]> {
  const seen = [];
  for (const act of actions) {
    await act();
    await pass();
    seen.push(shown(view));
  }
  return seen;
}

describe('steps', () => {
  test('go back from the last one to the first, and forward to the live cluster', async () => {
    const view = await open();
    const { goToStep } = view.conductor;
    const { stepBack, stepForward } = view.conductor.time;
    const seen = await after(view, stepBack, stepBack, stepForward, stepForward, () => goToStep(1), stepBack);
    expect([seen, view.asked()]).toEqual([['step 5', 'step 4', 'step 5', 'cluster-now', 'step 1', 'step 1'], []]);
    expect(await after(view, () => view.conductor.lookAt(1), stepForward)).toEqual(['cluster-past', 'cluster-past']);
    expect(view.state.goal).toEqual({ at: 'past', timeUs: smallScene.timeline.revisions[0]?.timeUs });
  });

  test('tell the extension when their replay begins and ends', async () => {
    const view = await open();
    await after(view, view.conductor.replay, view.conductor.time.stepForward);
    expect(view.sent().filter(({ type }) => type === 'noteReplay')).toEqual(
      [true, false].map((isPlaying) => ({ type: 'noteReplay', isPlaying })),
    );
  });

  test('do not exist without a request', async () => {
    const view = await withoutRequest();
    expect(await after(view, view.conductor.time.stepBack, view.conductor.replay)).toEqual([
      'cluster-past',
      'cluster-past',
    ]);
    expect(view.asked('episode')).toEqual([]);
  });
});

describe('a replay', () => {
  test('shows a step every 2.5 s, pauses, continues from the current step, and ends in the live cluster', async () => {
    const view = await open();
    const { replay, goToStep } = view.conductor;
    const { playOrPause } = view.conductor.time;
    const wait = () => pass(2500);
    expect(
      await after(
        view,
        replay,
        wait,
        playOrPause,
        wait,
        playOrPause,
        wait,
        () => goToStep(5),
        replay,
        () => pass(12_500),
      ),
    ).toEqual([
      'step 1 playing',
      'step 2 playing',
      'step 2',
      'step 2',
      'step 2 playing',
      'step 3 playing',
      'step 5',
      'step 1 playing',
      'cluster-now',
    ]);
  });

  test.each<[string, (view: View) => unknown, string]>([
    ['a click on a step', ({ conductor }) => conductor.goToStep(3), 'step 3'],
    ['the next step', ({ conductor }) => conductor.time.stepForward(), 'step 2'],
    ['the step before', ({ conductor }) => conductor.time.stepBack(), 'step 1'],
    ['an instant', ({ conductor }) => conductor.lookAt(origin), 'cluster-past'],
    ['the explanation', ({ conductor }) => conductor.toggleExplain(), 'step 1'],
    ['the list of requests', ({ conductor }) => conductor.showRequests(), 'step 1'],
    ['the trace of a step', ({ conductor }) => conductor.showTrace(1), 'step 1'],
    ['the live cluster', ({ conductor }) => conductor.returnToLive(), 'cluster-now'],
    ['Escape', ({ conductor }) => conductor.clear(), 'cluster-now'],
    ['an instant of a lesson', (view) => view.receive({ type: 'showPast', timeUs: 1 }), 'cluster-past'],
    ['a packet', (view) => view.receive({ type: 'showPacket', walk }), 'packet'],
    ['another timeline', (view) => view.receive({ type: 'state', state: onTimeline(2) }), 'cluster-now'],
  ])('stops for %s', async (_name, act, expected) => {
    const view = await open();
    view.conductor.replay();
    expect(
      await after(
        view,
        () => act(view),
        () => pass(3000),
      ),
    ).toEqual([expected, expected]);
  });

  test('begins when the user asks for it, but not after every action', async () => {
    const view = await open();
    const show = (part: object) => () => view.receive({ type: 'showEpisode', episode: scaling, ...part });
    expect(await after(view, show({ isAsked: true }), show({}))).toEqual(['step 1 playing', 'cluster-now']);
  });

  const busy = { ...smallScene.lab, idle: false };

  test('of the first action begins in the Architecture tab once all its steps are there', async () => {
    let steps = 3;
    const flow = () => ({ ...scalingFlow, steps: scalingFlow.steps.slice(0, steps) });
    const view = await connect({ ...smallScene, lab: busy }, { tab: 'none', answers: { flow } });
    await view.receive({ type: 'showEpisode', episode: scaling, isFirst: true });
    await pass(9000);
    expect([shown(view), view.state.tabs.tab]).toEqual(['cluster-now', 'cluster']);
    steps = 5;
    await view.lab({ timeUs: NOW + 2_000_000 });
    expect([shown(view), view.state.flow?.steps.length]).toEqual(['step 1 playing', 5]);
  });

  test('waits at its last step while the cluster works on the action', async () => {
    const view = await open({}, busy);
    const seen = await after(
      view,
      view.conductor.replay,
      () => pass(20_000),
      () => view.lab({ idle: true }),
      () => pass(2500),
    );
    expect(seen).toEqual(['step 1 playing', 'step 5 playing', 'step 5 playing', 'cluster-now']);
  });

  test('does not open if the user has moved on before it arrives', async () => {
    const view = await open();
    view.conductor.replays.play(1);
    expect(await after(view, () => view.conductor.lookAt(1))).toEqual(['cluster-past']);
  });
});

describe('the cluster', () => {
  test('is paused and resumed, and skips time only while it is live', async () => {
    const view = await open();
    await after(
      view,
      view.conductor.time.playOrPause,
      view.conductor.time.playOrPause,
      () => view.conductor.lookAt(1),
      () => view.conductor.time.skip(5),
    );
    await view.receive({ type: 'state', state: null });
    view.conductor.time.playOrPause();
    expect(view.asked()).toEqual(['pause', 'resume']);
  });

  test('has the state that the answer to an action reports', async () => {
    const view = await open({ kill: () => labState({ revision: 999 }) });
    await after(view, () => view.conductor.kill('etcd-0'));
    expect(view.state.lab?.revision).toBe(999);
  });

  test('is announced as settled only when its work ends while the user looks at it', async () => {
    const view = await open();
    await view.lab({ idle: true });
    await view.lab({ idle: false });
    await view.lab({ idle: false });
    await view.lab({ idle: true, phase: 'failed' });
    await view.lab({ idle: false, phase: 'running' });
    view.conductor.lookAt(1);
    await view.lab({ idle: true });
    expect(view.state.announcement).toBe('');
  });

  test('keeps its error on screen while it runs', async () => {
    const view = await open({ requests: failing('No trace.') });
    expect(await view.conductor.findRequests('web', 5)).toEqual([]);
    await view.lab({ revision: 500 });
    expect(view.state.problem).toBe('No trace.');
    await view.lab({ phase: 'failed' });
    expect(view.state.problem).toBe('');
  });

  test('on another timeline is loaded anew', async () => {
    const view = await open({}, onTimeline(1));
    view.conductor.goToStep(2);
    await view.receive({ type: 'state', state: onTimeline(1, mark(1, 5)) });
    expect(shown(view)).toBe('step 2');
    await after(view, view.conductor.returnToLive);
    view.asked();
    await view.receive({ type: 'state', state: onTimeline(2) });
    await pass(1000);
    expect(view.asked('follow', 'episode', 'timeline')).toEqual([
      'follow {"on":true,"cursor":{"at":"live"},"maxPerSecond":10}',
      'episode {"root":1,"limit":600}',
      'timeline {"since":0}',
    ]);
  });

  test('is loaded anew after a restart, also with the same revision', async () => {
    const view = await open();
    await view.lab({ phase: 'starting' });
    expect([view.state.episode, view.state.hasPicture, view.state.picture.revision]).toEqual([undefined, false, 421]);
    view.asked();
    await view.lab({ phase: 'running' });
    await pass(1000);
    expect([view.state.episode?.root, view.state.hasPicture, view.asked('timeline')]).toEqual([
      1,
      true,
      ['timeline {"since":0}'],
    ]);
  });
});

describe('the history', () => {
  test('a fork does nothing in the live cluster', async () => {
    const view = await withoutRequest();
    await after(view, view.conductor.forkHere);
    expect(view.asked()).toEqual([]);
  });

  test('a fork and a bookmark say where the cluster continues, and what keeps the other timeline', async () => {
    const notes = ['It was replayed.', undefined];
    const view = await open({
      fork: () => ({ state: onTimeline(2), left: mark(7, 5) }),
      goToBookmark: () => ({ state: onTimeline(3), note: notes.shift() }),
    });
    const heard = [];
    view.conductor.lookAt(5);
    for (const act of [
      view.conductor.forkHere,
      () => view.conductor.goToBookmark(mark(7, 5)),
      () => view.conductor.goToBookmark(mark(8, 5)),
    ]) {
      expect(await after(view, act)).toEqual(['cluster-now']);
      heard.push(view.state.announcement);
    }
    expect(heard).toEqual([
      'The cluster continues from revision 421. The bookmark mark 7 keeps the other timeline.',
      'The cluster continues from mark 7. It was replayed.',
      'The cluster continues from mark 8.',
    ]);
  });

  test('the bookmark key sets a bookmark at the instant on screen, or removes the one that is there', async () => {
    const lab = onTimeline(1, mark(1, 5, false), mark(2, 6), mark(3, NOW));
    const view = await open({ addBookmark: () => mark(4, 61_500_000), changeBookmark: () => null }, lab);
    const heard = [];
    for (const timeUs of [5, 6, NOW]) {
      await after(view, () => view.conductor.lookAt(timeUs), view.conductor.bookmark);
      heard.push(view.state.announcement);
    }
    expect(view.asked()).toEqual(['addBookmark {"timeUs":5}', 'changeBookmark {"id":2}', 'changeBookmark {"id":3}']);
    expect(heard).toEqual([
      'Bookmark at revision 4, 00:01:01.500',
      'Bookmark removed: mark 2',
      'Bookmark removed: mark 3',
    ]);
  });

  test('the next bookmark is one of this timeline, and the search stops at the first and the last', async () => {
    const view = await open({}, onTimeline(1, mark(1, 10), mark(2, 20, false), mark(3, 30)));
    const instants = ([1, -1, -1, -1, 1, 1] as const).map(
      (direction) => (view.conductor.time.nextBookmark(direction), view.state.goal),
    );
    expect(instants).toEqual([{ at: 'live' }, ...[30, 10, 10, 30, 30].map((timeUs) => ({ at: 'past', timeUs }))]);
  });
});

describe('following', () => {
  const other = {
    ...rejected('no'),
    root: 50,
    spans: [span(50, 0, 'request', 'kubectl', 'create', `${NEW_POD}x`, 0, 1)],
  };
  const binding = {
    ...other,
    root: 60,
    spans: [span(60, 0, 'request', 'kubectl', 'create', 'pods/shop/a/binding', 0, 1)],
  };
  const all = [other, binding, scaling];
  const answers: Answers = {
    flow: ({ root }) => ({ ...scalingFlow, root }),
    episodes: ({ limit }) => all.slice(0, limit),
    episode: ({ root }) => all.find((each) => each.root === root),
  };

  test.each([
    [NEW_POD, 1, 'step 5'],
    ['pods/shop/a', 60, 'step 5'],
    ['nodes/node-9', 50, 'object'],
  ])('%s shows the last step of the newest request that touched it', async (object, root, expected) => {
    const view = await open(answers);
    view.conductor.selectObject(object);
    expect([await after(view, view.conductor.followSelection), view.state.flow?.root]).toEqual([[expected], root]);
    expect(view.state.announcement === 'No request in the trace touched it').toBe(expected === 'object');
  });

  test.each([
    ['the work of a component', 16, 'step 4'],
    ['a request of a component', 12, 'step 3'],
    ['the API server, which shows the sender', 3, 'step 1'],
    ['a watch event, which shows its cause', 10, 'step 2'],
    ['a span that is in no step', 1, 'step 1'],
  ])('the trace of a span opens at its step: %s', async (_name, root, expected) => {
    const view = await open({ episode: (params) => ({ ...scaling, root: params.root }) });
    await view.receive({ type: 'showStep', span: root });
    expect(shown(view)).toBe(expected);
  });

  test('a span that the trace has dropped gives an error', async () => {
    const view = await withoutRequest({ flow: () => ({ ...scalingFlow, steps: [], isTruncated: true }) });
    await after(view, () => view.conductor.showTrace(9));
    expect([shown(view), view.state.problem]).toEqual(['cluster-now', 'The trace no longer contains these steps.']);
  });
});

describe('messages of the extension', () => {
  test('set the files, the local ports, the analogy and the search', async () => {
    const view = await open();
    const sources = [{ object: WEB, file: 'web.yaml' }];
    const ports = [{ service: 'shop/web', port: 80, address: '', local: '' }];
    await view.editorState({ sources });
    await view.editorState({ hasPorts: false });
    await view.editorState({ localPorts: ports });
    await view.editorState({ analogy: 'office' });
    await view.receive({ type: 'showRequests', search: 'web' });
    expect([view.state, view.sent()]).toMatchObject([
      {
        sources,
        localPorts: ports,
        hasPorts: false,
        analogy: 'office',
        levels: [{ kind: 'requests' }],
        requestSearch: 'web',
      },
      [],
    ]);
  });

  test('select an object with its explanation, which Escape closes before it leaves the past', async () => {
    const view = await open({ explain: () => new Promise(() => undefined) });
    view.conductor.goToStep(2);
    const explanation = { ...nothing, title: 'Deployment web' };
    await view.receive({ type: 'select', object: WEB, explanation, isExplained: true });
    expect(view.state.isExplained).toBe(true);
    expect([selectedName(view.state), view.state.explanation]).toEqual([WEB, explanation]);
    expect(view.sent()).toMatchObject([{ type: 'noteStep' }]);
    view.conductor.openYaml(WEB);
    expect(view.sent()).toEqual([{ type: 'openYaml', object: WEB, timeUs: origin + 26_000 }]);
    expect(await after(view, view.conductor.clear, view.conductor.clear)).toEqual(['step 2', 'cluster-now']);
  });

  test('show a packet of the user, unless the view shows the past', async () => {
    const view = await open();
    const seen = () => view.receive({ type: 'packetSeen', walk });
    expect(
      await after(
        view,
        seen,
        () => view.conductor.lookAt(1),
        seen,
        () => view.receive({ type: 'showLive' }),
      ),
    ).toEqual(['packet', 'cluster-past', 'cluster-past', 'cluster-now']);
  });
});

describe('pictures', () => {
  const follows = (view: View) =>
    view.asked('follow').map((text) => /"timeUs":(\d+)|live|false/.exec(text)?.findLast(Boolean));

  test('are requested once for each instant, and a drag skips instants while one is pending', async () => {
    const view = await open({ follow: () => new Promise((resolve) => setTimeout(resolve, 100)) });
    expect(follows(view)).toEqual(['live']);
    for (const timeUs of [1, 2, 3]) view.conductor.lookAt(timeUs);
    await pass(300);
    view.conductor.lookAt(3);
    view.conductor.returnToLive();
    await pass(300);
    expect(follows(view)).toEqual(['1', '3', 'live']);
  });

  test('stop while the view is hidden, and begin again with all that is new', async () => {
    const view = await open();
    view.asked();
    view.conductor.feeds.setVisible(false);
    await view.lab({ revision: 500 });
    await after(
      view,
      () => view.conductor.lookAt(1),
      view.conductor.returnToLive,
      () => pass(2000),
    );
    expect(view.asked('follow', 'episodes')).toEqual(['follow {"on":false}']);
    view.conductor.feeds.setVisible(true);
    await pass();
    expect(view.asked('follow', 'episodes').map((text) => text.split(' ')[0])).toEqual(['follow', 'episodes']);
    await view.receive({ type: 'state', state: null });
    view.conductor.feeds.setVisible(false);
    expect(follows(view)).toEqual([]);
  });
});

test('the writes of components are requested at most every 2 s', async () => {
  const flows = [{ component: 'kubectl', resource: 'pods', verbs: ['create'] }];
  const view = await open({ flows: () => flows });
  const requests = [];
  for (const ms of [1999, 1, 0]) {
    view.conductor.selectComponent('kubectl');
    requests.push(view.asked('flows').length);
    await pass(ms);
  }
  expect([requests, view.state.flows]).toEqual([[1, 0, 1], flows]);
});

test('a reloaded page shows the same step of the same request, though there is a newer one', async () => {
  const saved = { goal: { at: 'past', timeUs: origin + 26_000 }, flowStep: 2, root: 1, textView: true };
  const view = await connect(smallScene, { saved, answers: { episodes: () => [{ root: 77 }] } });
  expect([shown(view), view.state.textView, view.asked('flow').at(-1)]).toEqual(['step 2', true, 'flow {"root":1}']);
});

test('a reloaded page returns to the live cluster if its step is older than the action with that number', async () => {
  const saved = { goal: { at: 'past', timeUs: origin - 1 }, flowStep: 2, root: 1 };
  const view = await connect(smallScene, { saved, answers: { episodes: () => [] } });
  expect([view.state.goal.at, view.state.flow]).toEqual(['live', undefined]);
});

test('each choice is saved at once, because the page may be hidden in the next moment', async () => {
  const view = await open();
  await pass(300);
  const saved = () => (view.editor.getState() as { readonly selection?: object }).selection;
  view.conductor.selectObject(WEB);
  view.conductor.selectComponent('kubectl');
  expect(saved()).toEqual({ kind: 'component', component: 'kubectl' });
  view.editor.setState({});
  view.conductor.closeProblem();
  expect(saved()).toBeUndefined();
});
