// Tests the upright picture: its parts and their places, the steps of a request, failures, many nodes, packets and the arrow keys.
import { beforeEach, describe, expect, test } from 'vitest';
import { member, members, node, pod, span } from '../dev/rows.ts';
import { find, focused, openBrowser, press, texts } from '../testing/browser.ts';
import { drawStage, type StageOptions, tellStage } from '../testing/draw-stage.ts';
import { Story } from '../testing/outline.ts';
import * as the from '../testing/pictures.ts';

beforeEach(() => void openBrowser());

const show = (options?: StageOptions) => drawStage('upright', options);
const at = (step: number, followed = ''): StageOptions => ({ episode: the.scaling, step, followed });
const down = (...names: string[]) => ({ components: the.nodes(2, names).components });
const instances = (...names: string[]) => ({ components: the.threeControlPlanes(names) });
const fiveMembers = members(
  ...(['leader', 'follower', 'learner', 'candidate', 'down'] as const).map((role, n) => member(`etcd-${n}`, role, 12, 18_204)),
);
const alarm = { etcdStatus: { ...the.small.etcdStatus, alarms: ['NOSPACE' as const] } };

describe('the upright picture', () => {
  test('draws the cluster, and highlights each step of a request at its component', async () => {
    await tellStage('upright', 'steps', '.upright', {
      'the live cluster': { episode: the.scaling },
      'step 2: the Deployment controller': at(2),
      'step 4: the scheduler': at(4, the.NEW_POD),
      'step 5: the kubelet': at(5, the.NEW_POD),
      'all steps, 2: the API server': { ...at(2), detail: 'all' },
      'all steps, 3: etcd': { ...at(3), detail: 'all' },
      'all steps, 8: the runtime': { ...at(8, the.NEW_POD), detail: 'all' },
      'all steps, 12: every kube-proxy': { ...at(12, the.NEW_POD), detail: 'all' },
    });
  });

  test('shows which processes and nodes are down', async () => {
    const nodes = [node('node-1', 110, 50, { state: 'Ready, SchedulingDisabled' }), node('node-2', 25, 50, the.lostNode)];
    const scenes = {
      'the scheduler and a kubelet are down': { rows: down('kube-scheduler', 'kubelet/node-2'), selected: 'kube-scheduler', idle: false },
      'the controller manager is down': { rows: down('kube-controller-manager'), selected: 'etcd-0', moving: false },
      'one node is cordoned, one is lost': { rows: { nodes }, selected: 'nodes/node-2' },
      'etcd is full': { rows: alarm, selected: 'etcd' },
      'three control planes': { rows: instances('kube-scheduler/control-plane'), selected: 'kube-apiserver' },
      'the load balancer of the API servers is down': { rows: instances('api-load-balancer') },
    };
    await tellStage('upright', 'failures', '.upright', scenes, {});
  });

  test('has a strip for the members of etcd, or marks in its box if the nodes need the room', async () => {
    await tellStage('upright', 'members', '.upright-link,.upright-strip,.upright-member,.upright-etcd', {
      'three members': { rows: the.threeMembers, selected: 'etcd-1' },
      'a member votes': { rows: the.threeMembers, episode: the.election, step: 3 },
      'five members above a folded bar': { rows: fiveMembers, width: 410, height: 250 },
      'a low picture': { rows: the.threeMembers, height: 178, selected: 'etcd-1' },
      'a low picture with five members': { rows: fiveMembers, height: 180, width: 420 },
      'no quorum during a step': { rows: the.noQuorum, height: 180, width: 420, ...at(2) },
    });
  });

  test('marks the newest log entry on each running member during the step of etcd', async () => {
    await show({ rows: the.threeMembers, ...at(3), detail: 'all' });
    const marked = () => [...document.querySelectorAll('.upright-member:has(.blue)')].map((row) => row.getAttribute('data-component'));
    expect(marked()).toEqual(['etcd-0', 'etcd-1']);
    await show({ rows: the.threeMembers, episode: the.election, step: 3 });
    expect(marked()).toEqual([]);
  });

  test('folds the control plane into a bar that says what happens', async () => {
    const low = { height: 150 };
    const walk = the.walkOf(['9fjtl@node-1', 'node-1', 'x2kqp@node-2']);
    await tellStage('upright', 'folded', '.upright-title,.upright-folded,.upright-etcd', {
      idle: low,
      'at work, narrow': { ...low, width: 340, idle: false },
      'a step': { ...low, ...at(4, the.NEW_POD) },
      'a step, narrow': { ...low, ...at(2), width: 380 },
      'a step, narrower': { ...low, ...at(2), width: 320 },
      'your step, with three API servers': { ...low, ...at(1), rows: instances() },
      'the step of a member': { ...low, episode: the.election, step: 2, rows: the.threeMembers },
      'no quorum': { ...low, rows: the.noQuorum },
      'an alarm': { ...low, rows: alarm },
      'an alarm, narrow': { ...low, rows: alarm, width: 320 },
      'the API server is down': { ...low, rows: down('kube-apiserver') },
      'the controller manager is down': { ...low, height: 120, rows: down('kube-controller-manager') },
      'a packet': { walk },
    });
  });

  test('gives a column to the client that acts', async () => {
    const chain = the.chainOf(
      'garbage-collector-controller',
      'service-lb-controller',
      'horizontal-pod-autoscaler-controller',
      'ttl-controller',
    );
    const story = new Story();
    const scenes: Record<string, StageOptions> = {
      'the first two controllers': { episode: chain, step: 2 },
      'a third one replaces the first': { episode: chain, step: 4 },
      'a fourth one replaces the second': { episode: chain, step: 5 },
      'a webhook and an operator': { episode: the.throughWebhooks('policy'), step: 3 },
      'two clients have room': { width: 390, ...at(11), detail: 'all' },
      'two clients have room, the scheduler among them': {
        width: 390,
        episode: the.chainOf('endpointslice-controller', 'kube-scheduler'),
        step: 3,
      },
      'a long name of a guest': { width: 450, episode: the.throughWebhooks('policy'), step: 3 },
      'four clients in a narrow picture': { width: 390 },
      'short names of kinds': { width: 440, episode: the.scaling, detail: 'all', step: 11 },
    };
    for (const [title, options] of Object.entries(scenes)) {
      await show(options);
      story.show(title, '.upright-client:not(.upright-etcd),.upright-port');
    }
    await story.matches(import.meta.dirname, 'upright-clients');
  });

  test('names the agent that sent the last message on the line of a node', async () => {
    await show({ episode: the.scaling });
    expect(texts('[data-edge^=kubelet]')).toEqual(['kube-proxy: slice changed', 'kubelet on node-2: patch status']);
  });

  test('names the pods that matter, and draws the others as tiles', async () => {
    const special = [the.starting, the.crashing, { terminating: true }, { version: 'new' as const }];
    const others = special.map((part, index) => the.webPod(`z000${index}`, 'node-1', part));
    const long = pod('a-pod-with-a-long-name-b2c4d', 'node-2', { workload: 'deployments/shop/one' });
    const rows = { ...the.nodes(3), pods: [...the.webPods(4, 'node-1'), ...others, long], loops: [the.loop('one', 1, 1)] };
    await tellStage('upright', 'pods', '.pod-row,.pod-cells', {
      'eight pods on a node': { rows, selected: 'pods/shop/web-7d9f8c6b5-1p003' },
      'few pods have a line for their state': {
        rows: { ...rows, pods: [...others, long], loops: [] },
        followed: 'pods/shop/web-7d9f8c6b5-z0001',
      },
      'a low picture has only tiles': { rows: { ...rows, pods: [...others, ...the.webPods(3, 'node-1', the.crashing)] }, height: 130 },
    });
  });

  test('puts the nodes below each other if names have no room side by side', async () => {
    const nodes = [node('node-1', 25, 50), node('node-2', 25, 50), node('node-3', 25, 50, the.lostNode)];
    const rows = { ...the.nodes(3), nodes, pods: [...the.small.pods, ...the.webPods(2, 'node-1', the.starting)] };
    await tellStage('upright', 'stacked', '.upright', {
      live: { rows, width: 320 },
      'the step of a kubelet, in a low picture': { rows, width: 320, height: 204, ...at(5, the.NEW_POD) },
    });
  });

  test('has one column for all nodes that take no part', async () => {
    const { nodes, components } = the.nodes(5);
    const lost = nodes.map((row, index) => (index > 1 ? { ...row, ...the.lostNode } : row));
    const pods = [...the.small.pods, the.webPod('ccccc', 'node-5'), the.webPod('ddddd', 'node-5', the.starting)];
    await tellStage('upright', 'rest', '.upright-node:not(:has(button.upright-header))', {
      'five nodes': { rows: { nodes, components } },
      'three of them are lost': { rows: { nodes: lost, components } },
      'nine nodes': { rows: { ...the.nodes(9), pods } },
      'nine nodes, narrow': {
        rows: { ...the.nodes(9), pods: [...pods, ...the.webPods(2, 'node-6')], nodes: [...lost, ...the.nodes(9).nodes.slice(5)] },
        width: 420,
      },
    });
  });

  test('lists the pods without a node, and why they have none', async () => {
    const pending = (amount: number, part = the.unschedulable) => ({ pods: the.webPods(amount, '', part) });
    const [selected, followed] = ['pods/shop/web-7d9f8c6b5-p000', 'pods/shop/web-7d9f8c6b5-p001'];
    await tellStage('upright', 'tray', '.pod-tray', {
      'two wait for the scheduler': { rows: pending(2, { status: 'Pending', dots: ['waiting'] }), selected, followed },
      'more than have room': { rows: pending(6), width: 400 },
      'as many as have room': { rows: pending(3), width: 410 },
      'so many that they are cells': { rows: pending(24), width: 400 },
      'stacked nodes': { rows: pending(2), width: 200 },
    });
  });

  test('draws the way of a packet below the nodes, with the numbers of its steps', async () => {
    const outside = the.walkOf(['client', 'load balancer', 'node-1', 'x2kqp@node-2']);
    const { chain: _, ...direct } = the.walkOf(['client', 'node-2', 'x2kqp@node-2']);
    const actors = ['Internet client', 'Load balancer', 'node-1 network', 'shop/web-7d9f8c6b5-x2kqp'];
    const hops = actors.map((actor, index) => span(index + 2, index + 1, 'packet', actor, 'pass', '', index, index + 1));
    const episode = the.episodeOf('packet', [span(1, 0, 'input', 'outside', 'send', '', 0, 0.1), ...hops]);
    const crowded = { pods: [...the.small.pods, the.webPod('zzzzz', 'node-1'), the.webPod('yyyyy', 'node-2')] };
    await tellStage('upright', 'packets', '.upright-bar,.packet-end,.packet,.packet-mark,.cut,.upright-outside,.upright-badge,.message', {
      'from the internet to a pod on another node': { walk: outside },
      'its third step': { walk: outside, episode, step: 3 },
      'to a pod with another one below it': { walk: outside, rows: crowded },
      'from right to left': { walk: the.walkOf(['client', 'router', 'node-2', '9fjtl@node-1']), rows: { ...crowded, ...instances() } },
      'from a pod to the last pod of a node at the left': { walk: the.walkOf(['x2kqp@node-2', 'node-2', '9fjtl@node-1']) },
      'directly to a pod on the first node': { walk: direct },
      'refused by the rules of a node': { walk: the.walkOf(['client', 'load balancer', 'node-2'], { outcome: 'refused' }) },
      'refused by the pod': { walk: { ...outside, outcome: 'refused' } },
      'lost at the load balancer': { walk: the.walkOf(['client', 'load balancer'], { outcome: 'dropped' }) },
      'a low and narrow picture has only the nodes on the way': { walk: outside, rows: the.nodes(3), width: 250, height: 160 },
    });
  });
});

test('the arrow keys move to the nearest part, and Tab returns there', async () => {
  await show();
  find('[tabindex="0"]').focus();
  const visited = [];
  for (const key of 'Left Right Down Down Down Right Up'.split(' ')) {
    expect(await press(`Arrow${key}`)).toBe(true);
    visited.push(focused());
  }
  const pods = ['pods/shop/web-7d9f8c6b5-9fjtl', the.NEW_POD];
  expect(visited).toEqual(['kubectl', 'deployment-controller', 'kube-apiserver', 'nodes/node-1', ...pods, 'nodes/node-2']);
  expect([...document.querySelectorAll('[tabindex="0"]')]).toEqual([document.activeElement]);
  expect([await press('ArrowRight', { shiftKey: true }), await press('a')]).toEqual([false, false]);
});
