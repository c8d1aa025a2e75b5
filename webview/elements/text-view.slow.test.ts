// Tests the text view: the cluster and a request in words, and its scroll position.
import { html } from 'lit';
import { expect, test } from 'vitest';
import { node } from '../dev/rows.ts';
import { labState } from '../dev/scene.ts';
import { shownState } from '../store/secrecy.ts';
import { pictureOf } from '../store/subject.ts';
import type { ViewState } from '../store/view-state.ts';
import { button, click, draw, find, fire, pass, texts } from '../testing/browser.ts';
import { connect, type View } from '../testing/open-view.ts';
import { Story } from '../testing/outline.ts';
import * as the from '../testing/pictures.ts';
import { scalingFlow } from '../dev/written-flows.ts';

const show = ({ conductor }: View, state: ViewState) =>
  draw(html`<kl-text .conductor=${conductor} .state=${state}></kl-text>`);

test('has everything that the picture shows', async () => {
  const view = await connect(the.smallScene);
  const mark = { id: 1, name: 'start', timeUs: 0, revision: 9, isHere: true, isFork: false, isExact: true };
  const past = { timeline: 1, bookmarks: [mark, { ...mark, name: 'first try', isHere: false }] };
  const lab = labState({ newest: 1, paused: true, waiting: ['POST /api/v1/pods from helm'], past });
  const rejected = the.rejected('spec.replicas must be positive');
  const troubled = {
    ...the.nodes(2, ['kube-scheduler', 'kubelet/node-2', 'kube-proxy/node-2']),
    ...the.threeMembers,
    nodes: [node('node-1', 25, 50), node('node-2', 25, 50, the.lostNode)],
    pods: [
      the.webPod('a', 'node-1', { ...the.crashing, version: 'new' }),
      the.webPod('b', '', the.unschedulable),
      the.webPod('c', '', the.starting),
    ],
    loops: [the.loop('web', 0, 3, { health: 'broken', healthReason: 'CrashLoopBackOff', reason: '1 crashes' })],
    services: [the.service('web', 1)],
  };
  const step = { kind: 'step', number: 2, timeUs: 0, walk: undefined } as const;
  const scenes: Record<string, ViewState> = {
    calm: the.stateWith(),
    'a step of a request': the.stateWith(
      {},
      { ...the.inThePast, subject: step, episode: the.scaling, flow: scalingFlow },
    ),
    'failures, a rejected request and a client that waits': the.stateWith(troubled, { lab, episode: rejected }),
    'the same in the past': the.stateWith(troubled, { lab, episode: rejected, ...the.inThePast }),
    'no answer': the.stateWith(troubled, { lab, episode: { ...rejected, spans: rejected.spans.slice(0, 2) } }),
    'an alarm': the.stateWith({ etcdStatus: { ...the.small.etcdStatus, alarms: ['NOSPACE'] } }),
  };
  const story = new Story();
  for (const [title, state] of Object.entries(scenes)) {
    await show(view, state);
    story.changes(title, '.text-view>*');
  }
  await story.matches(import.meta.dirname, 'text-view');
});

test('a click on a step shows it', async () => {
  const view = await connect(the.smallScene);
  await show(view, view.state);
  await click(button('Scheduler chose'));
  expect(pictureOf(view.state).step).toBe(4);
});

test('of more than 40 pods on a node it lists those that are not ready, and the others on request', async () => {
  const view = await connect(the.smallScene);
  const pods = (ready: number) =>
    the.stateWith({
      ...the.nodes(1),
      pods: [...the.webPods(ready, 'node-1'), the.webPod('z', 'node-1', the.starting)],
    });
  await show(view, pods(40));
  expect(texts('li li')).toEqual([
    'Wweb-7d9f8c6b5-z, 0 of 1 container ready, starting: ContainerCreating',
    '40 other pods',
  ]);
  await show(view, pods(39));
  expect(texts('li li')).toHaveLength(40);
  await show(view, pods(40));
  await click(button('40 other pods'));
  expect(texts('li li')).toHaveLength(41);
});

test('remembers how far the user has scrolled, 150 ms after the last move', async () => {
  const view = await connect(the.smallScene);
  await show(view, view.state);
  for (const top of [50, 120.4]) {
    find('.text-view').scrollTop = top;
    await fire('.text-view', 'scroll');
    await pass(100);
  }
  expect(view.state.scroll.text).toEqual({ key: '', top: 0 });
  await pass(50);
  expect(view.state.scroll.text).toEqual({ key: 'text', top: 120 });
  await draw('');
  await show(view, view.state);
  expect(find('.text-view').scrollTop).toBe(120);
});

test('a drill reads the same with and without stopped components', async () => {
  const view = await connect(the.smallScene);
  const read = async (down: readonly string[]) => {
    await show(view, the.stateWith(the.nodes(2, down), { lesson: { place: '', title: '', hidesCauses: true } }));
    return texts('.text-view');
  };
  expect(await read(['kube-scheduler', 'kubelet/node-2'])).toEqual(await read([]));
});

test("an open question hides the scheduler's queue and the countdowns", async () => {
  const view = await connect(the.smallScene);
  const read = async (hidesAnswer: boolean) => {
    const lesson = { place: '', title: '', hidesCauses: false, hidesAnswer };
    const whole = the.stateWith({ ...the.nodeOff, pods: [the.webPod('c', '', the.starting)] }, { lesson });
    await show(view, shownState(whole));
    return texts('.text-view')[0]?.match(/unscheduled|has a node|web-\w+-c|NotReady in|Eviction in/g);
  };
  expect(await read(false)).toEqual(['unscheduled', 'web-7d9f8c6b5-c', 'NotReady in', 'Eviction in']);
  expect(await read(true)).toBeNull();
});
