// Tests the sideways picture: its parts and their places, the steps of a request, failures, packets and the arrow keys.
import { beforeEach, describe, expect, test } from 'vitest';
import { node, pod } from '../dev/rows.ts';
import { type Browser, find, focused, openBrowser, pass, press, texts, values } from '../testing/browser.ts';
import { drawStage, SMALL_MARKS, type StageOptions, tellStage } from '../testing/draw-stage.ts';
import { outline, Story } from '../testing/outline.ts';
import * as the from '../testing/pictures.ts';

let browser: Browser;
beforeEach(() => void (browser = openBrowser()));

const show = (options?: StageOptions) => drawStage('sideways', options);

describe('the sideways picture', () => {
  test('draws the cluster, and highlights each step of a request at its component', async () => {
    const at = (step: number, followed = '') => ({ episode: the.scaling, step, followed });
    await tellStage('sideways', 'steps', 'kl-sideways', {
      'the live cluster': { episode: the.scaling },
      'step 1: you apply': at(1),
      'step 2: the Deployment controller': at(2),
      'step 5: the kubelet starts the pod': at(5, the.NEW_POD),
      'all steps, 2: the API server': { ...at(2), detail: 'all' },
      'all steps, 3: etcd': { ...at(3), detail: 'all' },
      'all steps, 8: the runtime': { ...at(8, the.NEW_POD), detail: 'all' },
      'all steps, 12: every kube-proxy': { ...at(12, the.NEW_POD), detail: 'all' },
    });
  });

  test('shows which processes, nodes and members of etcd are down', async () => {
    const down = (...names: string[]) => ({ components: the.nodes(2, names).components });
    const nodes = [node('node-1', 95, 120, { state: 'Ready, SchedulingDisabled' }), node('node-2', 25, 50, the.lostNode)];
    const instances = (...names: string[]) => ({ rows: { components: the.threeControlPlanes(names) } });
    const scenes = {
      'the scheduler and a kubelet are down': { rows: down('kube-scheduler', 'kubelet/node-2'), selected: 'kube-scheduler' },
      'the controller manager and a kube-proxy are down': { rows: down('kube-controller-manager', 'kube-proxy/node-1') },
      'one node is full and cordoned, one is lost': { rows: { nodes }, selected: 'nodes/node-2' },
      'etcd has three members': { rows: the.threeMembers, selected: 'etcd-1' },
      'a member votes': { rows: the.threeMembers, episode: the.election, step: 3 },
      'etcd has no quorum': { rows: the.noQuorum },
      'three control planes without a cloud': { ...instances('kube-scheduler/control-plane'), selected: 'kube-apiserver' },
      'the load balancer of the API servers is down': instances('api-load-balancer'),
    };
    await tellStage('sideways', 'failures', 'kl-sideways', scenes, {});
  });

  test('adapts its columns and texts to the width', async () => {
    const parts = '.row,.hub,.member,kl-node,.slot,.outside';
    const rows = {
      ...the.nodes(1),
      pods: [the.webPod('9fjtl', 'node-1', { ip: '10.244.1.12' }), the.webPod('x2kqp', 'node-1', the.starting)],
    };
    await tellStage('sideways', 'widths', parts, {
      wide: { rows, width: 1100, height: 600 },
      slim: { rows, width: 600 },
      'slim, with three members during the step of the API server': {
        rows: { ...rows, ...the.threeMembers },
        width: 600,
        episode: the.scaling,
        detail: 'all',
        step: 2,
      },
    });
  });

  test('gives rows to webhooks and operators, and highlights "more" for a hidden controller', async () => {
    const hooks = the.throughWebhooks('a', 'b', 'c', 'd');
    const many = the.chainOf(
      'namespace-controller',
      'endpoints-controller',
      'replicaset-controller',
      'deployment-controller',
      'ttl-controller',
    );
    const scenes = {
      'one webhook and an operator': { episode: the.throughWebhooks('policy'), step: 3 },
      'the first of four webhooks': { episode: hooks, step: 2 },
      'the last of them takes the third row': { episode: hooks, step: 5 },
      'a fifth controller': { episode: many, step: 6 },
    };
    await tellStage('sideways', 'guests', '.row,.slot,[data-edge^="webhook/a"],[data-edge^="operator"],[data-edge=more]', scenes, {});
  });

  test('draws pods as tiles when their names have no room', async () => {
    const pods = [...the.webPods(9, 'node-1'), pod('redis-0', 'node-1', { workload: 'statefulsets/shop/redis', dots: ['ready', 'ready'] })];
    const [selected, followed] = ['pods/shop/redis-0', 'pods/shop/web-7d9f8c6b5-1p000'];
    await tellStage('sideways', 'tiles', 'kl-node:has([data-object="nodes/node-1"]),[data-edge$="/node-2"]', {
      'with room for the agents': { rows: { pods }, selected, followed, width: 700 },
      'six nodes leave no room for them': { rows: { pods, ...the.nodes(6) }, selected, followed, width: 700 },
    });
  });

  test('draws the way of a packet beside the nodes', async () => {
    const outside = the.walkOf(['client', 'load balancer', 'node-1', 'x2kqp@node-2']);
    const lost = the.walkOf(['client', 'load balancer'], { outcome: 'dropped' });
    await tellStage('sideways', 'packets', '.stage-head,.outside,.overlay>.packet,.packet-mark,.cut,.followed,.slot,.message', {
      'from the internet to a pod on another node': { walk: outside },
      'from a pod to a pod on a node above': { walk: the.walkOf(['x2kqp@node-2', 'node-2', '9fjtl@node-1']) },
      'refused by the rules of a node': { walk: the.walkOf(['client', 'load balancer', 'node-2'], { outcome: 'refused' }) },
      'lost at the load balancer': { walk: lost },
      'to a site of the internet': { walk: the.walkOf(['9fjtl@node-1', 'node-1', 'internet']) },
      'in a slim picture': { walk: outside, width: 600 },
      'lost in a slim picture': { walk: lost, width: 600 },
      'between pods in a slim picture': { walk: the.walkOf(['9fjtl@node-1', 'node-1', 'x2kqp@node-2']), width: 600 },
    });
  });

  test('lists the pods without a node, and why the first one has none', async () => {
    const pending = (amount: number, part = the.unschedulable) => ({ pods: the.webPods(amount, '', part) });
    const [selected, followed] = ['pods/shop/web-7d9f8c6b5-p000', 'pods/shop/web-7d9f8c6b5-p001'];
    await tellStage('sideways', 'tray', '.pod-tray', {
      'one waits for the scheduler': { rows: pending(1, { status: 'Pending', dots: ['waiting', 'waiting'] }) },
      'so many that they are cells': { rows: pending(100), width: 900 },
      'as many as have room': { rows: pending(2), selected, followed, width: 900 },
      'more than have room': { rows: pending(4), width: 900 },
      'room for the whole reason': { rows: pending(1), width: 1400 },
      slim: { rows: pending(3), width: 600 },
    });
  });

  test('names the step of the last message on a line with the number that the picture shows', async () => {
    await show({ episode: the.scaling });
    expect(texts('[data-edge=kube-scheduler],[data-edge=endpointslice-controller]')).toEqual([
      'Scheduler: step 4, bind pod',
      'EndpointSlice controller: update EndpointSlice',
    ]);
  });

  test('connects the runtime with the followed pod, above or below it', async () => {
    const pods = ['a', 'b', 'c', 'd'].map((name) => pod(name, 'node-2'));
    const link = async (name: string, width = 800) => {
      await show({ rows: { pods }, width, episode: the.scaling, detail: 'all', step: 8, followed: `pods/shop/${name}` });
      return values('.overlay>path.current', 'd').slice(1);
    };
    expect([await link('a'), await link('c'), await link('d'), await link('gone')]).toEqual([
      ['M444 292H452q4 0 4 -4V250q0 -4 4 -4'],
      ['M444 292H452q4 0 4 4V298q0 4 4 4'],
      ['M444 292H452q4 0 4 4V326q0 4 4 4'],
      [],
    ]);
    expect(await link('a', 600)).toEqual([]);
  });
});

describe('the row of a pod', () => {
  test('has the longest text about its state that fits beside its name', async () => {
    const pods = [
      the.webPod('aaaaa', 'node-1', { ...the.crashing, version: 'new' }),
      the.webPod('bbbbb', 'node-1', { version: 'old', ip: '10.244.1.3' }),
      the.webPod('ccccc', 'node-1', { terminating: true, ip: '10.244.1.4' }),
      pod('a-pod-with-a-very-long-name-of-its-own-12345', 'node-1', { ip: '10.244.1.5', dots: ['ready', 'ready'] }),
    ];
    const story = new Story(SMALL_MARKS);
    for (const width of [1400, 920, 720, 600, 520]) {
      await show({ rows: { pods }, width, selected: 'pods/shop/web-7d9f8c6b5-bbbbb' });
      story.add(`${width} px`, width === 1400 ? outline('.pod-row,.legend', SMALL_MARKS) : texts('.pod-row .name,.pod-state'));
    }
    await story.matches(import.meta.dirname, 'sideways-pod-rows');
  });

  test('fades out when the pod is deleted, and takes no clicks meanwhile', async () => {
    await show();
    await show({ rows: { pods: the.small.pods.slice(1) } });
    expect([texts('.leaving .name'), values('.leaving', 'data-object'), find('.leaving').inert]).toEqual([
      ['web-7d9f8c6b5-9fjtl'],
      [null],
      true,
    ]);
    expect(values('kl-node', 'data-closing')).toEqual(['', null]);
    await pass(240);
    expect([texts('.leaving'), values('kl-node', 'data-closing')]).toEqual([[], [null, null]]);
  });

  test('disappears at once while the user drags the scrubber or wants no motion', async () => {
    await show({ moving: false });
    await show({ rows: { pods: the.small.pods.slice(1) }, moving: false });
    document.body.classList.add('vscode-reduce-motion');
    await show({ rows: { pods: [] } });
    expect([texts('.pod-row .name,.pod-state'), browser.motions]).toEqual([[], []]);
  });
});

test('the arrow keys move within a column and to the nearest part of the next one, and Tab returns there', async () => {
  await show({ rows: { pods: [...the.webPods(7, 'node-1'), ...the.webPods(1, 'node-2')] } });
  find('[tabindex="0"]').focus();
  const visited = [focused()];
  for (const key of 'Up Down Down Up Right Right Down Right Right Right Left Down Down Right Up Left'.split(' ')) {
    expect(await press(`Arrow${key}`)).toBe(true);
    visited.push(`${key}: ${focused().replace('pods/shop/web-7d9f8c6b5-', '')}`);
  }
  const story = new Story();
  story.add('keys', visited);
  await story.matches(import.meta.dirname, 'sideways-keys');
  expect(document.querySelectorAll('[tabindex="0"]')).toHaveLength(1);
  expect(find('[tabindex="0"]')).toBe(document.activeElement);
  expect([await press('ArrowRight', { shiftKey: true }), await press('a')]).toEqual([false, false]);
});
