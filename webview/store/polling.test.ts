// Tests when the view asks again for the trace, the timeline and an explanation.
import { describe, expect, test } from 'vitest';
import { nothing, origin, span } from '../dev/rows.ts';
import { pass } from '../testing/browser.ts';
import { connect, type View } from '../testing/open-view.ts';
import { episodeOf, scaling, small, smallScene, threeMembers, WEB } from '../testing/pictures.ts';

const polled = (view: View) => view.asked('episodes', 'timeline').map((text) => text.split(' ')[0]);

describe('the trace', () => {
  test.each<[string, (view: View) => Promise<unknown>, boolean]>([
    ['a new revision of the picture', (view) => view.picture({ ...small, revision: 422 }), true],
    ['the end of work', (view) => view.lab({ idle: false }), true],
    ['one event of a paused cluster', (view) => view.lab({ paused: true }), true],
    ['the clock of a running cluster', (view) => view.lab({ timeUs: 1e9 }), false],
    ['an older picture', (view) => view.picture({ ...small, revision: 400 }), false],
    [
      'a picture of the past',
      (view) =>
        view.receive({
          type: 'picture',
          delta: { ...small, revision: 999, reset: true },
          cursor: { at: 'past', timeUs: 1 },
        }),
      false,
    ],
    ['a cluster that has failed', (view) => view.lab({ phase: 'failed', revision: 500 }), false],
  ])('after %s is requested again: %s', async (_name, act, isRequested) => {
    const view = await connect(smallScene);
    view.asked();
    await act(view);
    await pass(2000);
    expect(polled(view)).toEqual(isRequested ? ['episodes', 'timeline'] : []);
  });

  test('is requested again when a drill ends, because the same cluster then has more to tell', async () => {
    const view = await connect(smallScene);
    await view.editorState({ lesson: { place: 'Drill, 0 of 5 points', title: 'Repair', hidesCauses: true } });
    await pass(2000);
    view.asked();
    await view.editorState({ lesson: { place: 'Time is up: 0 of 5 points', title: 'Repair', hidesCauses: false } });
    await pass(2000);
    expect(polled(view)).toEqual(['episodes', 'timeline']);
  });

  test('is requested every 250 ms and the timeline every second while the cluster works, with one request at a time', async () => {
    const times: string[] = [];
    const note = (name: string) => times.push(`${name} ${Math.round(performance.now() / 10) * 10}`);
    const view: View = await connect(
      { ...smallScene, lab: null },
      {
        answers: {
          async episodes() {
            if (note('trace') < 7) view.conductor.feeds.takeLab({ ...smallScene.lab, revision: 500 + times.length });
            if (times.length === 3) await new Promise((resolve) => setTimeout(resolve, 600));
            return [];
          },
          timeline: () => (note('timeline'), { revisions: [] }),
        },
      },
    );
    await view.receive({ type: 'state', state: smallScene.lab });
    await pass(3000);
    expect(times).toEqual([
      'trace 1010',
      'timeline 1010',
      'trace 1260',
      'trace 1860',
      'trace 2110',
      'timeline 2110',
      'trace 2360',
      'timeline 3110',
    ]);
  });

  test('stays the same object unless it has more spans or an open one', async () => {
    let episode = scaling;
    const view = await connect(smallScene, { answers: { episodes: () => [episode], episode: () => episode } });
    const changes = async (next: typeof episode) => {
      const before = view.state.episode;
      episode = next;
      await view.lab({ revision: (view.state.lab?.revision ?? 0) + 1 });
      await pass(2000);
      return view.state.episode !== before;
    };
    const spans = (length: number, endUs: number) =>
      Array.from({ length }, (_, id) => span(id + 1, 0, 'input', 'outside', 'kill', '', 0, 1, { endUs }));
    const [ended, running] = [episodeOf('', spans(600, origin)), episodeOf('', spans(600, -1))];
    const seen = [];
    for (const next of [
      scaling,
      { ...scaling, root: 2 },
      running,
      ended,
      episodeOf('', spans(5, origin)),
      { ...ended, root: 3 },
    ])
      seen.push(await changes(next));
    // A request that is cut short and has ended is not loaded again.
    expect(seen).toEqual([false, true, true, true, false, true]);
  });

  test('is requested again after an error', async () => {
    let isStopped = true;
    const view = await connect(smallScene, {
      answers: { episodes: () => (isStopped ? Promise.reject(new Error('stopped')) : [scaling]) },
    });
    isStopped = false;
    await view.lab({ revision: 500 });
    await pass(300);
    expect([view.state.episode?.root, view.state.problem]).toEqual([1, '']);
  });

  test('of a large action is not requested again for the heartbeats of an idle cluster', async () => {
    const view = await connect({ ...smallScene, episode: { ...scaling, truncated: true } });
    const requests = [];
    for (const idle of [true, true, false, true, true]) {
      await view.lab({ idle, revision: 500 + requests.length });
      await pass(2000);
      requests.push(view.asked('flow').length);
    }
    expect(requests).toEqual([1, 0, 1, 1, 0]);
  });

  test('has every message only while the user wants them', async () => {
    const view = await connect(smallScene);
    view.conductor.setSwitches({ showsEveryMessage: true });
    await pass(300);
    expect(view.asked('flow')).toEqual(['flow {"root":1}', 'flow {"root":1,"everyMessage":true}']);
  });
});

describe('the timeline', () => {
  const revisions = (...numbers: readonly number[]) => numbers.map((revision) => ({ revision, timeUs: revision }));

  test('grows by its newer revisions, and is loaded whole when the cluster has dropped old ones', async () => {
    let whole = { shape: 'a', revisions: revisions(1, 2) };
    const timeline = ({ since = 0 }) => ({
      ...whole,
      revisions: whole.revisions.filter(({ revision }) => revision > since),
    });
    const view = await connect(smallScene, { answers: { timeline } });
    const seen = [];
    for (const [shape, ...numbers] of [
      ['a', 1, 2, 3],
      ['b', 3, 4],
      ['b', 3, 4, 5],
    ] as const) {
      whole = { shape, revisions: revisions(...numbers) };
      await view.lab({ revision: 500 + seen.length });
      await pass(1000);
      seen.push(view.state.timeline.revisions.map(({ revision }) => revision).join(' '));
    }
    expect(seen).toEqual(['1 2 3', '3 4', '3 4 5']);
    expect(view.asked('timeline')).toEqual(
      ['{"since":0}', '{"since":2}', '{"since":3}', '{}', '{"since":4}'].map((params) => `timeline ${params}`),
    );
  });

  test('of a cluster that has stopped meanwhile is dropped', async () => {
    const late = () => new Promise((resolve) => setTimeout(() => resolve({ revisions: revisions(1) }), 500));
    const view = await connect(smallScene, { answers: { timeline: late } });
    await view.receive({ type: 'state', state: null });
    await pass(1000);
    expect(view.state.timeline.revisions).toEqual([]);
  });
});

describe('an explanation', () => {
  const explained = (view: View) => view.asked('explain').map((text) => text.slice('explain '.length));
  const delta = (part: object) =>
    ({ type: 'picture', delta: { revision: 421, timeUs: 0, reset: false, ...part }, cursor: { at: 'live' } }) as const;

  test('is about a component at the instant on screen', async () => {
    const view = await connect(smallScene);
    const ask = (component: string) => (view.conductor.selectComponent(component), explained(view).at(-1));
    const live = ['kubelet/node-1', 'etcd-0', 'internet'].map(ask);
    expect(live).toEqual(['{"object":"kubelet/node-1"}', '{"object":"etcd-0"}', undefined]);
    const past = [61_999].map((us) => (view.conductor.lookAt(origin + us), ask('kubelet/node-2')));
    expect(past).toEqual([`{"object":"kubelet/node-2","timeUs":${origin + 61_999}}`]);
  });

  test('of etcd is requested again when its members change, and that of another object is not', async () => {
    const view = await connect(smallScene);
    const requests = [];
    for (const [select, part] of [
      [() => view.conductor.selectComponent('etcd'), threeMembers],
      [() => view.conductor.selectObject(WEB), small],
    ] as const) {
      select();
      await view.receive(delta({ etcd: part.etcd }));
      await pass(990);
      requests.push(explained(view).length);
      await pass(10);
      requests.push(explained(view).length);
    }
    expect(requests).toEqual([1, 1, 1, 0]);
  });

  test('of the past is requested once, and the view stops waiting after an error', async () => {
    const view = await connect(smallScene, { answers: { explain: () => Promise.reject(new Error('gone')) } });
    view.conductor.lookAt(5);
    view.conductor.selectObject(WEB);
    await view.receive(delta({ revision: 422 }));
    await pass(2000);
    expect([explained(view), view.state.explained, view.state.problem]).toEqual([
      [`{"object":"${WEB}","timeUs":5}`],
      `object ${WEB}@5`,
      '',
    ]);
  });

  test('is requested for the object of the shown problem, and for a step', async () => {
    const view = await connect(smallScene, { answers: { explain: () => ({ ...nothing, title: 'etcd' }) } });
    await view.receive(delta(threeMembers));
    expect([explained(view), view.state.explained]).toEqual([['{"object":"etcd-2"}'], 'object etcd-2']);
    view.conductor.goToStep(4);
    view.conductor.selectCause(9, '');
    expect(explained(view)).toEqual(['{"span":16}', '{"span":9}']);
  });
});
