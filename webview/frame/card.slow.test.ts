// Tests what the card says and offers at rest, in a step, for a fault, for a component, and when it has little room.
import { expect, test } from 'vitest';
import type { ClusterPicture } from '../../lab-cluster/index.ts';
import { crashOf, member, members, node } from '../dev/rows.ts';
import { packetFlow, scalingFlow } from '../dev/written-flows.ts';
import { markedText } from '../store/steps.ts';
import { captionOf } from '../store/subject.ts';
import { button, click, pass, press, texts, values } from '../testing/browser.ts';
import { choose, evidence, offered } from '../testing/frame.ts';
import { type Answers, openView, withPicture } from '../testing/open-view.ts';
import * as the from '../testing/pictures.ts';

const open = (rows: Partial<ClusterPicture> = {}, answers: Answers = {}) =>
  openView(withPicture(the.smallScene, rows), { width: 510, height: 660, answers });
const card = () => [...texts('.card-sentence'), ...evidence()];

const entrance = { object: 'ingresses/default/web', label: '/', detail: 'web', canOpen: true, request: { path: '/' } };

test('at rest it offers a replay, a request and a fault', async () => {
  const view = await open(
    { services: [the.service('web', 2)] },
    { packet: () => the.walkOf([], { flow: packetFlow }) },
  );
  await choose('Switch off a node');
  expect(view.sent()).toEqual([
    { type: 'applyFault', wish: { fault: 'switch-off', target: 'node-2', parameters: {} } },
  ]);
  for (const [offer, first] of [
    [() => click(button('Replay your apply')), 'kubectl sent your change.'],
    [() => choose('Send Request'), 'Client sent a request.'],
  ] as const) {
    await offer();
    expect([card()[0], view.state.playing]).toEqual([first, true]);
    await press('End');
  }
});

test('a step has its number, and the chosen row of its table comes first', async () => {
  const view = await open();
  view.conductor.goToStep(4);
  await pass();
  expect([values('.card [role=img]', 'aria-label'), texts('.card dt')]).toEqual([
    ['Step 4 of 5'],
    ['node-2', 'node-3'],
  ]);
});

test('a card counts the rows that it leaves out, for its form with two rows and that with one', async () => {
  const cells = ['a', 'b', 'c', 'd'].map((title) => ({ title, value: ['ready'] }));
  const steps = scalingFlow.steps.map((step) => ({ ...step, evidence: { cells } }));
  const view = await open({}, { flow: () => ({ ...scalingFlow, steps }) });
  view.conductor.goToStep(4);
  await pass();
  expect(texts('.card dt')).toEqual(['a', 'b']);
  expect(texts('.card [data-after="2"]')).toEqual(['and 2 more']);
  expect(texts('.card [data-after="1"]')).toEqual(['and 3 more']);
});

test('asterisks of the user mark nothing', () => {
  expect(markedText(['/a/**', { strong: '*' }]).split('**')).toHaveLength(3);
});

test('a fault replaces a selection, counts down by the clock of the cluster, and offers its report and repair', async () => {
  const view = await open(the.nodeOff);
  view.conductor.selectObject(the.WEB);
  await view.receive({ type: 'showFault' });
  expect(card()).toEqual([
    'node-2 is off, but the control plane does not know yet.',
    expect.stringMatching(/^NotReady: in 0:32/),
    expect.stringMatching(/^Eviction: in 5:32/),
  ]);
  await choose('Show the report');
  await click(button('Switch node-2 on', '.card'));
  expect(view.sent()).toEqual([
    { type: 'showFaultReport', id: 1 },
    { type: 'repairFault', id: 1 },
  ]);
  await view.lab({ timeUs: the.small.timeUs + 40_000_000 });
  await view.picture({
    ...the.small,
    ...the.nodeOff,
    nodes: [node('node-1', 0, 0), node('node-2', 0, 0, the.lostNode)],
  });
  expect([card()[0], card().at(-1), texts('.card-place')]).toEqual([
    'node-2 is NotReady.',
    expect.stringMatching(/^Eviction: in 4:52/),
    [],
  ]);
  await press('t');
  expect(texts('.text-view li')).toContain('Eviction in 4:52, for web-7d9f8c6b5-x2kqp. New pods replace them.');
});

test('a workload has recovered from a lost node only when all of its pods are ready again', () => {
  const pods = [the.webPod('a', 'node-2', { terminating: true, ready: false })];
  const nodes = [node('node-1', 0, 0), node('node-2', 0, 0, the.lostNode)];
  const withReady = (actual: number) => {
    const loops = the.small.loops.map((loop) => ({ ...loop, desired: 3, actual, health: 'ready' as const }));
    return captionOf(the.stateWith({ ...the.nodeOff, due: [], nodes, pods, loops }));
  };
  expect(withReady(2)).toMatchObject({ text: '**1 pod on node-2 is being deleted.**', tone: 'bad' });
  expect(withReady(3)).toMatchObject({ text: expect.stringContaining('**web has recovered**'), tone: '' });
});

test('the problem of a later action comes before a fault', () => {
  const pods = [the.webPod('a', 'node-1', { ...the.crashing, workload: '' })];
  const rows = { ...the.nodeOff, pods, problems: pods.map(crashOf) };
  const after = (startUs: number) =>
    captionOf(the.stateWith(rows, { actions: [{ root: 1, title: '', startUs }] })).text;
  expect([after(0), after(the.small.timeUs)]).toEqual([
    expect.stringContaining('is off'),
    expect.stringContaining('keeps restarting'),
  ]);
});

test('a countdown that began long after the fault does not claim a heartbeat', async () => {
  await open({ ...the.nodeOff, faults: [the.fault(1, 'switch-off', { machines: ['node-2'], beganUs: 0 })] });
  await press('w');
  expect(texts('.explain .evidence-row')[0]).toMatch(/^Timer started 0:18 ago/);
});

test('a fault begins its sentence with a capital letter, unless it begins with a name', () => {
  const textOf = (title: string) => captionOf(the.stateWith({ faults: [the.fault(1, 'pause', { title })] })).text;
  expect(['the link is cut', 'etcd is paused'].map(textOf)).toEqual(['**The link is cut.**', '**etcd is paused.**']);
});

test('after a login it describes the cluster, and offers no replay', async () => {
  const steps = scalingFlow.steps.slice(0, 1).map((step) => ({ ...step, actors: [{ part: 'you' }] as const }));
  await open({ loops: [] }, { flow: () => ({ ...scalingFlow, steps }) });
  expect(card()[0]).toMatch(/^The cluster is ready/);
  expect((await offered()).join()).not.toContain('Replay');
});

test('does not ask for a first file while the diagram already has a workload', () => {
  const state = the.stateWith({ loops: [], pods: [], services: [] });
  const textWith = (namespace: string): string => {
    const cards = [{ key: the.WEB, kind: 'Deployment', namespace, presence: 'exists', tags: [] }];
    const application = {
      diagram: { cards, lines: [], problems: [] },
      traffic: {},
      isPast: false,
    } as unknown as typeof state.application;
    return captionOf({ ...state, application, tabs: { ...state.tabs, tab: 'application' } }).text;
  };
  expect(['shop', 'kube-system'].map(textWith)).toEqual([
    'Reading the state of your workloads…',
    expect.stringContaining('Apply a file'),
  ]);
});

test('a load balancer without an address gets no tick', () => {
  const { tone, text } = captionOf(the.stateWith({ services: [{ ...the.service('web', 2), type: 'LoadBalancer' }] }));
  expect([tone, text]).toEqual(['', '**web** is ready. **Service web** has no external address yet.']);
});

test('a forecast leaves the card after the next action', () => {
  const faults = [the.fault(1, 'pause', { forecast: [{ text: 'Writes fail.' }] })];
  const isShown = (startUs: number) =>
    JSON.stringify(captionOf(the.stateWith({ faults }, { actions: [{ root: 1, title: '', startUs }] }))).includes(
      'Writes fail.',
    );
  expect([0, the.small.timeUs].map(isShown)).toEqual([true, false]);
});

test('a control plane can lose a node only if all API servers are ready and etcd has a member to spare', () => {
  const ready = the
    .threeControlPlanes()
    .map((row) => (row.standing === 'not ready' ? { ...row, standing: 'ready' as const } : row));
  const etcd = (size: number) =>
    members(...Array.from({ length: size }, (_, at) => member(`etcd-${at}`, at === 0 ? 'leader' : 'follower', 1, 1)));
  const tabs = { ...the.stateWith().tabs, tab: 'cluster' } as const;
  const claims = (components: ClusterPicture['components'], size: number) =>
    captionOf(the.stateWith({ components, ...etcd(size) }, { tabs })).text.includes('can lose any one of its 3 nodes');
  expect([claims(ready, 3), claims(ready, 2), claims(the.threeControlPlanes(), 3)]).toEqual([true, false, false]);
});

test('a component tells its job, its analogy and its last step, and can be stopped', async () => {
  const view = await open({}, { explain: () => the.smallScene.explanations['span 16'] });
  await click('[data-component=kube-scheduler]');
  expect(texts('.card-sentence,.card dd')).toEqual([
    'The scheduler picks a node for each pod that has none.',
    expect.stringMatching(/^The berth planner/),
    'Scheduler chose node-2.',
  ]);
  await choose('Stop it');
  expect(view.asked()).toEqual(['kill {"process":"kube-scheduler"}']);
});

test('a pod has two facts on its card, and its commands under ⋯', async () => {
  await open();
  await click(`[data-object="${the.NEW_POD}"]`);
  await choose('Actions for web-');
  expect([evidence(), texts('[role=menuitem]')[0]]).toEqual([['Status: ready', 'Node: node-2'], 'Why?']);
});

test('etcd lists its keys, folder by folder', async () => {
  const view = await open(
    {},
    {
      etcdKeys: ({ prefix }) => ({ rows: [{ path: `${prefix}pods/`, name: 'pods/', count: 2, revision: 7 }], more: 0 }),
    },
  );
  view.conductor.selectComponent('etcd');
  const seen = [];
  for (const name of ['Explain', 'pods/', '../', '../']) {
    await pass(300);
    await click(button(name));
    await pass(300);
    seen.push(texts('.card dt')[0]);
  }
  expect(seen).toEqual(['/registry/', '/registry/pods/', '/registry/', 'etcd'].map((folder) => `2 keys in ${folder}`));
});

test('Explain closes when its subject changes, and stays open for its own links', async () => {
  const reasons = [{ text: 'its Deployment made it', span: 0, object: the.WEB }];
  const view = await open({}, { explain: () => ({ ...the.smallScene.explanations['span 16'], reasons }) });
  const { conductor } = view;
  const changes = [
    () => conductor.goToStep(3),
    () => conductor.time.stepForward(),
    () => conductor.returnToLive(),
    () => void view.lab({ newest: (view.state.lab?.newest ?? 0) + 1 }),
    () => conductor.selectObject(the.NEW_POD),
  ];
  for (const change of changes) {
    await press('w');
    expect(texts('.explain h2')).not.toEqual([]);
    change();
    await pass();
    expect(texts('.explain')).toEqual([]);
  }
  await press('w');
  await click('.chain button');
  expect(texts('.explain-head h2')).toEqual(['About web']);
});

test('a replay stops behind the ⋯ menu, so the Legend stays open', async () => {
  const view = await open();
  await click(button('Replay your apply'));
  await choose('Legend');
  await pass(10_000);
  expect([texts('.crumb-here'), view.state.playing]).toEqual([['Legend'], false]);
});

test('the last step keeps its note when the list of messages is cut', () => {
  const flow = { ...scalingFlow, steps: scalingFlow.steps.slice(0, 3), isTruncated: true };
  const subject = { kind: 'step', number: 3, timeUs: 0, walk: undefined } as const;
  expect(captionOf(the.stateWith({}, { flow, subject })).note).toBe('It has no node yet.');
});

test('the caveat of a step stands beside its sentence, where a small card keeps it', async () => {
  const flow = { ...scalingFlow, steps: scalingFlow.steps.map((step) => ({ ...step, caveat: 'It is a guess.' })) };
  const view = await open({}, { flow: () => flow });
  view.conductor.goToStep(3);
  await pass();
  expect(texts('.card-sentence .card-caveat')).toEqual(['It is a guess.']);
});

test('a problem and a reminder have their remedy as a button, and a served Ingress offers traffic', async () => {
  const remedy = {
    label: 'Restart web',
    steps: [{ do: 'restart', target: { plural: 'deployments', name: 'web' } }],
  } as const;
  const words = { title: 'Deployment web', state: 'fails', because: 'it is old', repair: '' };
  const row = {
    ...words,
    object: 'deployments/default/web',
    mistake: 'observed',
    path: ['spec'],
    isNew: false,
    remedy,
  };
  const view = await open({ entrance });
  await choose('Send Traffic');
  expect(view.sent()).toEqual([{ type: 'enter', command: 'sendTraffic', object: 'ingresses/default/web' }]);
  for (const rows of [{ problems: [row] }, { reminders: [row] }]) {
    await view.picture({ ...the.small, ...rows });
    await click(button('Restart web'));
    expect(view.sent()).toEqual([{ type: 'remedy', remedy }]);
  }
});

test('the Application picture keeps offering the page of a served Ingress', async () => {
  const view = await open({ entrance });
  await view.receive({ type: 'showApplication' });
  view.sent();
  await click(button('Open My App'));
  expect(view.sent()).toEqual([{ type: 'enter', command: 'openApp', object: entrance.object, entrance }]);
});

test('a rejected Apply has its plain sentence until the file is edited, and goes with the next action', async () => {
  const view = await open();
  const after = view.state.lab?.newest ?? 0;
  const rejection = { source: 'web.yaml', line: 7, sentence: '`replicas` must be at least 0.', after, isEdited: false };
  await view.editorState({ rejection });
  expect(card()[0]).toBe('Apply failed for web.yaml, line 7: replicas must be at least 0.');
  await click(button('Open line 7'));
  expect(view.sent()).toEqual([{ type: 'openRejected' }]);
  await view.editorState({ rejection: { ...rejection, acceptedCount: 3 } });
  expect(card()[0]).toMatch(/at least 0\. The cluster accepted 3 other objects\.$/);
  await view.editorState({ rejection: { ...rejection, isEdited: true } });
  expect(card()[0]).toBe('You have edited web.yaml since its Apply failed.');
  await click(button('Apply again'));
  expect(view.sent()).toEqual([{ type: 'applyAgain' }]);
  await view.lab({ newest: after + 1 });
  expect(card()[0]).not.toContain('web.yaml');
});

test('neither the list of requests nor a waiting client hides a rejected Apply', async () => {
  const view = await open();
  await view.lab({ paused: true, waiting: ['GET /api from helm'] });
  const rejection = {
    source: 'web.yaml',
    line: 7,
    sentence: 'Indent it.',
    after: view.state.lab?.newest ?? 0,
    isEdited: false,
  };
  await view.receive({ type: 'showRequests', search: '' });
  await view.editorState({ rejection });
  expect(card()[0]).toBe('Apply failed for web.yaml, line 7: Indent it.');
});

test('after a repair it describes the application and offers the report, and running traffic can be stopped', async () => {
  const view = await open({ trafficTo: ['services/default/web'] });
  const root = view.state.lab?.newest ?? 0;
  await view.editorState({ repaired: { id: 2, text: 'Fault 2 was repaired after 5 s.', root } });
  expect(card()[0]).toMatch(/^web is ready\. The cluster/);
  for (const name of ['Show the report', 'Stop Traffic to web']) await choose(name);
  expect(view.sent()).toMatchObject([{ type: 'showFaultReport', id: 2 }, { command: 'stopTraffic' }]);
  await view.lab({ newest: root + 1 });
  expect(await offered()).not.toContain('Show the report');
});

test('the menu asks the editor for Undo, and then names what Redo would bring back', async () => {
  const view = await open();
  await choose('Undo last change');
  await view.lab({ redo: 'delete web' });
  await choose('Redo: delete web');
  expect(view.sent()).toEqual([{ type: 'undo' }, { type: 'redo' }]);
});
