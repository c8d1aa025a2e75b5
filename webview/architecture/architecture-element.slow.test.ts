// Tests what the architecture diagram says about a cluster, and its keys, events and beads.
import { expect, test } from 'vitest';
import type { Flow, Message } from '../../lab-cluster/pictures/flow-types.ts';
import type { DueRow } from '../../lab-cluster/index.ts';
import { click, find, focused, openBrowser, pass, press, texts, values } from '../testing/browser.ts';
import {
  crashing,
  fault,
  nodes,
  noQuorum,
  pictureWith,
  service,
  unschedulable,
  webPod,
  webPods,
} from '../testing/pictures.ts';
import { shownArchitecture } from '../store/secrecy.ts';
import type { ArchitectureElement } from './architecture-element.ts';
import { architectureFile } from '../../lab-cluster/explain/view-model/architecture/architecture-file.ts';

const due: DueRow = {
  kind: 'not-ready',
  title: 'NotReady',
  effect: 'Services drop its pods',
  sinceUs: 0,
  atUs: 50e6,
  node: 'node-2',
  objects: [],
};
const switchedOff = { faults: [fault(1, 'switch-off', { machines: ['node-2'], badge: 'off' })], due: [due] };

function flowTo(machine: string): Flow {
  const to = { part: 'kubelet', machine } as const;
  const messages = [{ span: 7, timeUs: 0, kind: 'watch', from: { part: 'api' }, to, labels: ['new pod'] }] as const;
  const step = {
    number: 1,
    span: 7,
    spans: [7],
    atUs: 0,
    name: 'kubelet',
    sentence: ['<b>Started'],
    evidence: { cells: [] },
    objects: [],
  };
  return {
    kind: 'action',
    root: 1,
    title: 'apply',
    startUs: 0,
    isTruncated: false,
    steps: [{ ...step, actors: [to], messages }],
  };
}

async function show(first: Partial<ArchitectureElement>) {
  const { motions } = openBrowser();
  await import('./architecture-element.ts');
  const element = document.createElement('kl-architecture') as ArchitectureElement;
  const events: unknown[] = [];
  for (const type of ['kl-step', 'kl-skip', 'kl-deselect'])
    element.addEventListener(type, (event) => events.push([type, (event as CustomEvent).detail]));
  const set = (properties: Partial<ArchitectureElement>) => {
    Object.assign(element, properties);
    return pass();
  };
  document.body.append(element);
  await set({ width: 510, height: 464, isLive: true, picture: pictureWith(), ...first });
  return { element, set, events, motions };
}

const lesson = { place: '', title: '', hidesCauses: true };
const inDrill = (flow?: Flow) => shownArchitecture({ lesson }, { flow, isLive: true });
const labelOf = (part: string) => find(`[data-part="${part}"]`).getAttribute('aria-label');
const kubelets = () => values('[data-component^="kubelet/"]', 'data-component');
const pods = () => values('[data-object^="pods/"]', 'aria-label');

test('has one tab stop, and the arrow keys follow a request', async () => {
  await show({});
  expect(values('[tabindex="0"]', 'data-part')).toEqual(['kubectl']);
  find('[tabindex="0"]').focus();
  const visited = [];
  for (const key of ['ArrowDown', 'ArrowRight', 'ArrowDown', 'End', 'ArrowDown']) {
    await press(key);
    visited.push(focused());
  }
  expect(visited).toEqual([
    'kube-apiserver',
    expect.stringMatching(/^etcd/),
    'kube-controller-manager',
    'load-balancer',
    'kubectl',
  ]);
});

test('counts down at a node that is off, and Enter skips ahead', async () => {
  const { set, events } = await show({ picture: pictureWith(switchedOff), nowUs: 18e6 });
  expect(labelOf('node node-2')).toContain('Off, still Ready');
  await set({ nowUs: 20e6 });
  expect(labelOf('countdown')).toBe('NotReady in 0:30. Services drop its pods.');
  find('[data-part="skip"]').focus();
  await press('Enter');
  expect(events).toEqual([['kl-skip', { atUs: 50e6 }]]);
});

test('with a subject, the acting part keeps its bar in the strip, and Enter unfolds the others', async () => {
  const flow = flowTo('node-1');
  const mostOnNode = { own: 1, others: 0, all: 1 };
  const subject = { kind: 'rollout', key: 'web', sets: [], replacesPods: true, mostOnNode, nodes: [] } as const;
  await show({ flow: { ...flow, steps: flow.steps.map((step) => ({ ...step, subject })) }, step: 1 });
  const names = () =>
    texts('[data-part$=" node-1"][data-component] text').filter((text) => /^(?:kube|Container)/.test(text));
  expect(names()).toEqual(['kubelet']);
  expect(values('[data-component="load-balancer"]', 'data-part')).toEqual([]);
  find('[data-part="fold node-1"]').focus();
  await press('Enter');
  expect(names()).toEqual(['kubelet', 'Container runtime', 'kube-proxy']);
  expect(labelOf('fold node-1')).toBe('Fold the parts of node-1');
});

test('a drill looks the same whether or not its components run', async () => {
  const { element, set } = await show(inDrill());
  const healthy = element.innerHTML;
  const components = element.picture.components.map((row) => ({ ...row, up: false }));
  await set({ picture: pictureWith({ components }) });
  expect(element.innerHTML).toBe(healthy);
});

test('a drill shows the arrows of a step without their texts', async () => {
  const { element, set } = await show({ flow: flowTo('node-1'), step: 1 });
  const found = () => ['data-span="7"', 'new pod', 'Started'].map((text) => element.innerHTML.includes(text));
  expect(found()).toEqual([true, true, true]);
  await set(inDrill(element.flow));
  expect(found()).toEqual([true, false, false]);
});

test('the verdict on a workload points at what holds it up, and not at a controller manager that works', async () => {
  const flow = flowTo('node-1');
  const late = webPod('late', '', unschedulable);
  const verdict = {
    actors: [{ part: 'controllers' }],
    messages: [],
    objects: [late.workload],
    isVerdict: true,
    isFailed: true,
  } as const;
  const { set } = await show({
    flow: { ...flow, steps: flow.steps.map((step) => ({ ...step, ...verdict })) },
    step: 1,
  });
  const acting = () => values('[aria-label$="acts now"]', 'data-component');
  expect(acting()).toEqual([]);
  await set({ picture: pictureWith({ pods: [late] }) });
  expect(acting()).toEqual(['kube-scheduler']);
  await set({ picture: pictureWith({ pods: [webPod('bad', 'node-2', crashing)] }) });
  expect(find('.kl-acting').closest('[data-object]')?.getAttribute('data-object')).toContain('bad');
});

test('says that etcd has no quorum, and that a pod waits for a node', async () => {
  await show({ picture: pictureWith({ ...noQuorum, pods: [webPod('queued', '', unschedulable)] }) });
  expect(labelOf('etcd')).toContain('no quorum');
  expect(pods()).toEqual([expect.stringContaining('waits for a node')]);
});

test('nodes say how much CPU is free while a pod lacks it', async () => {
  const { set } = await show({});
  expect(labelOf('node node-1')).not.toContain('free');
  const reason = '0/3 nodes are available: 3 Insufficient cpu.';
  const picture = pictureWith({ pods: [{ ...webPod('late', '', unschedulable), reason }] });
  await set({
    picture: {
      ...picture,
      nodes: picture.nodes.map((node) => ({ ...node, cpuMilli: { allocatable: 4000, requested: 3010 } })),
    },
  });
  expect(labelOf('node node-1')).toContain('0.9 CPU free');
});

test.each([
  [1000, false],
  [3500, true],
])('before the scheduler decides, nodes with %i m requested say what is free: %s', async (requested, isShown) => {
  const picture = pictureWith({ pods: [{ ...webPod('new', ''), health: 'waiting' }] });
  await show({
    picture: {
      ...picture,
      nodes: picture.nodes.map((node) => ({ ...node, cpuMilli: { allocatable: 4000, requested } })),
    },
  });
  expect(labelOf('node node-1')?.includes('CPU free')).toBe(isShown);
});

test('only the member of etcd that is cut off carries the fault of its links', async () => {
  const member = (name: string) => ({ name, host: name, role: 'follower', term: 2, index: 1, log: [] }) as const;
  const etcd = [
    { ...member('etcd-0'), absence: 'cut off' },
    { ...member('etcd-1'), role: 'leader' },
    member('etcd-2'),
  ] as const;
  const faults = [1, 2].map((id) => fault(id, 'cut-link', { machines: ['etcd-0', `etcd-${id}`], badge: 'link cut' }));
  await show({
    picture: { ...pictureWith({ faults }), etcd, machines: etcd.map(({ name }) => ({ name, role: 'etcd' })) },
  });
  expect(etcd.map(({ name }) => labelOf(`instance ${name}`)?.includes('link cut'))).toEqual([true, false, false]);
});

test('shrinks into a panel that is a little too low, and scrolls in a lower one', async () => {
  const { set } = await show({ height: 242 });
  expect(values('svg', 'height')).toEqual(['242']);
  await set({ height: 200 });
  expect(values('svg', 'height')).toEqual(['264']);
});

test('a failing, acting or selected node takes an open place', async () => {
  const { set } = await show({ picture: pictureWith({ ...nodes(30), pods: [webPod('bad', 'node-17', crashing)] }) });
  expect(kubelets()).toEqual(['kubelet/node-17']);
  await set({ flow: flowTo('node-9'), step: 1 });
  expect(kubelets()).toEqual(['kubelet/node-9']);
  await set({ selected: 'nodes/node-30' });
  expect(kubelets()).toEqual(['kubelet/node-30']);
});

test('failing pods come first, and an opened node has all pods while one of them is selected', async () => {
  const rows = [
    ...webPods(20, 'node-1'),
    webPod('zzzzz', 'node-1', crashing),
    { ...webPod('dns', 'node-1'), namespace: 'kube-system' },
  ];
  const { set, events } = await show({ picture: pictureWith({ pods: rows }) });
  expect(pods()[0]).toContain('CrashLoopBackOff');
  expect(find('[data-part="count node-1"]').textContent).toBe(`+${21 - pods().length}`);
  await set({ selected: 'nodes/node-1' });
  await set({ selected: `pods/shop/${rows[3]?.name}` });
  expect(pods()).toHaveLength(22);
  await click('[data-action="close"]');
  expect(events.flat()).toContain('kl-deselect');
});

test('only a real heartbeat or step moves a bead, and none moves with reduced motion', async () => {
  const picture = { ...pictureWith(), heartbeats: { 'node-1': '1', 'node-2': '2' } };
  const { set, motions, events } = await show({ picture });
  expect(motions).toHaveLength(0);
  await set({ picture: { ...picture, heartbeats: { 'node-1': '3', 'node-2': '2' } } });
  await set({ flow: flowTo('node-1') });
  await set({ flow: flowTo('node-1') });
  expect(motions.map(({ element }) => element.className)).toEqual(['heartbeat', 'order']);
  await pass(2000);
  document.body.classList.add('vscode-reduce-motion');
  await set({ step: 1 });
  await click('[data-step="1"]');
  expect([motions, events]).toEqual([[], [['kl-step', { number: 1 }]]]);
});

test('no bead moves in a drill, because a node without heartbeats would stand out', async () => {
  const picture = { ...pictureWith(), heartbeats: { 'node-1': '1', 'node-2': '2' } };
  const { set, motions } = await show({ picture, ...inDrill() });
  await set({ picture: { ...picture, heartbeats: { 'node-1': '3', 'node-2': '2' } } });
  await set(inDrill(flowTo('node-1')));
  expect(motions).toEqual([]);
});

test("an open question hides the scheduler's queue and the countdowns", async () => {
  const { element, set } = await show({
    picture: pictureWith({ ...switchedOff, pods: [webPod('queued', '', unschedulable)] }),
  });
  const found = () => ['-queued', 'NotReady in'].map((text) => element.innerHTML.includes(text));
  expect(found()).toEqual([true, true]);
  const question = { ...lesson, hidesCauses: false, hidesAnswer: true };
  await set(shownArchitecture({ lesson: question }, { flow: undefined, isLive: true }));
  expect(found()).toEqual([false, false]);
});

test('a saved picture has the sentence of its step as text, plain colours, and no button', () => {
  const file = architectureFile({ picture: pictureWith(switchedOff), flow: flowTo('node-1'), step: 1 });
  expect(file).toContain('>Step 1: &#60;b&#62;Started</tspan>');
  expect(file).not.toMatch(/<b>|var\(|undefined|data-action/);
});

test('folded nodes name the pressure that they share', async () => {
  const picture = pictureWith(nodes(30));
  await show({
    picture: { ...picture, nodes: picture.nodes.map((node) => ({ ...node, state: 'Ready, DiskPressure' })) },
  });
  expect(labelOf('fold')).toBe('29 more nodes: 29 DiskPressure');
});

test('the revision of etcd never decreases from step to step', async () => {
  const flow = flowTo('node-1');
  const steps = [527, 515].flatMap((revision, index) =>
    flow.steps.map((step) => ({ ...step, number: index + 1, stored: { revision, titles: [] } })),
  );
  await show({ flow: { ...flow, steps }, step: 2 });
  expect(labelOf('etcd')).toContain('revision 527');
});

test('a request from the user straight to etcd has an arrow', async () => {
  const flow = flowTo('node-1');
  const messages = [
    { span: 8, timeUs: 0, kind: 'request', from: { part: 'you' }, to: { part: 'etcd' }, labels: ['put'] },
  ] as const;
  await show({ flow: { ...flow, steps: flow.steps.map((step) => ({ ...step, messages })) }, step: 1 });
  expect(values('[data-span]', 'data-span')).toContain('8');
});

/** The second step is the cloud controller's. */
function cloudFlow(to: Message['to'], address = ''): Flow {
  const flow = flowTo('node-1');
  const actors = [{ part: 'cloud' }, { part: 'balancer' }] as const;
  const messages = [{ span: 8, timeUs: 0, kind: 'request', from: actors[0], to, labels: ['change'] }] as const;
  return { ...flow, steps: flow.steps.flatMap((step) => [step, { ...step, number: 2, actors, messages, address }]) };
}

test('the cloud controller has an arrow to the load balancer, whether it calls it or only reports its address', async () => {
  const { set } = await show({ flow: cloudFlow({ part: 'balancer' }), step: 2 });
  const arrows = () => [...document.querySelectorAll('[data-span="8"]')].map(({ innerHTML }) => innerHTML);
  const direct = arrows();
  expect(direct).toHaveLength(1);
  expect(texts('text')).toContain('change');
  await set({ flow: cloudFlow({ part: 'api' }) });
  expect(arrows()).toEqual([...direct, expect.any(String)]);
});

test('the load balancer gets its address only in the step of the cloud controller', async () => {
  const services = [{ ...service('web', 1), type: 'LoadBalancer', externalIp: '198.51.100.1' }];
  const { element, set } = await show({
    picture: pictureWith({ services }),
    flow: cloudFlow({ part: 'api' }, '198.51.100.1'),
    step: 1,
  });
  expect(element.innerHTML).not.toContain('198.51.100.1');
  await set({ step: 2 });
  expect(element.innerHTML).toContain('198.51.100.1');
});
