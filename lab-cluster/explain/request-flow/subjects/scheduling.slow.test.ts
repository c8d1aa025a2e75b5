// Holds the picture of a scheduling decision against what kubectl reports, in live clusters.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { milliValue } from '../../../api/shared/quantities/quantity.ts';
import { mergedShares } from '../../../pictures/architecture/subjects/room-bars.ts';
import { roomText } from '../../../pictures/architecture/subjects/scheduling-record.ts';
import type { Flow, FlowStep } from '../../../pictures/flow-types.ts';
import { diceOf } from '../../../pictures/layout/testing.ts';
import { apply, workload } from '../../../testing/fixtures/flow-scenarios.ts';
import { cardOf, type StepAbout, stepsAbout, subjectLab } from '../../../testing/fixtures/subject-lab.ts';
import { sampleSeeds } from '../../../testing/slice.ts';

const requesting = (cpu: string, memory: string): string =>
  `image: nginx, resources: {requests: {cpu: "${cpu}", memory: ${memory}}}`;
const resident = (name: string, node: number, cpu: string, memory: string): string =>
  workload('Deployment', name, requesting(cpu, memory), '', `nodeName: node-${node}`);
const pod = (name: string, cpu: string, memory: string, rest = ''): string =>
  apply(
    `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}}\nspec: {containers: [{name: main, ${requesting(cpu, memory)}}], ${rest}}`,
  );
const decisionOf = (flow: Flow) => stepsAbout(flow, 'scheduling')[0] as StepAbout<'scheduling'>;

function threeFullNodes() {
  const lab = subjectLab();
  lab.run(
    `${apply(resident('db', 1, '3', '3Gi'), resident('cache', 2, '2', '7Gi'), resident('api', 3, '1750m', '3Gi'))}\nsleep 10`,
  );
  return lab;
}

test('the only node with room is chosen, and the others say what they lack', () => {
  const lab = threeFullNodes();
  const flow = lab.act(pod('report', '1.5', '2Gi'));
  const step = decisionOf(flow);
  expect(lab.run('kubectl get pod report -o jsonpath={.spec.nodeName}')).toBe('node-3');
  expect(cardOf(step)).toEqual([
    'The scheduler chose node-3, the only node with room for pod report.',
    'node-1: has 1 CPU free; the pod requests 1.5',
    'node-2: has 1Gi of memory free; the pod requests 2Gi',
  ]);
  const { textOf, spoken } = lab.painted(flow, step);
  expect(['node-1', 'node-2', 'node-3'].map((node) => textOf(`node ${node}`))).toEqual([
    'node-1 | lacks CPU',
    'node-2 | lacks memory',
    'node-3 | fits: chosen',
  ]);
  expect(textOf('room node-1')).toBe(
    '3 | db | 1.5 | new pod | CPU | 1 of 4 free, needs 1.5 | 3Gi | db | 2Gi | new pod | Memory | 5Gi of 8Gi free',
  );
  const isDashed = (node: string) =>
    lab.painted(flow, step).partOf(`room ${node}`)?.markup.includes('stroke-dasharray');
  expect(['node-1', 'node-2', 'node-3'].map(isDashed)).toEqual([true, true, false]);
  expect(spoken).toContain('node-3 fits and was chosen. It had 2.25 of 4 CPUs and 5Gi of 8Gi of memory free.');
  expect(lab.painted(flow, step, [500, 264]).scrolls).toBe(false);
});

test('a pod that fits nowhere keeps the amounts of its decision, also in the verdict and after the cluster has changed', () => {
  const lab = threeFullNodes();
  const flow = lab.act(pod('report', '3', '1Gi'));
  expect(cardOf(decisionOf(flow))).toEqual([
    'The scheduler found no node for pod report, because none has 3 CPUs free.',
    'It requests: cpu: 3',
    'Most room: 2.25 CPUs, on node-3',
  ]);
  expect(flow.steps.at(-1)?.subject).toEqual(decisionOf(flow).subject);
  const small = lab.painted(flow, decisionOf(flow), [500, 264]);
  expect(small.textOf('caption label 0') ?? '').not.toBe('pod is unschedulable');
  const later = lab.act('kubectl delete deployment db');
  expect(decisionOf(later).subject.nodes[0]).toMatchObject({
    name: 'node-1',
    fit: { type: 'chosen' },
    cpu: { requested: 0 },
  });
});

test('if each resource is free somewhere, the sentence says that no node has both', () => {
  const lab = subjectLab({ workers: 2 });
  lab.run(`${apply(resident('db', 1, '3', '1Gi'), resident('cache', 2, '1', '7Gi'))}\nsleep 10`);
  expect(cardOf(decisionOf(lab.act(pod('report', '2', '2Gi'))))[0]).toContain(
    'none has both 2 CPUs and 2Gi of memory free',
  );
});

test('a taint and a cordon stand in the heading of their nodes, and come first on the card', () => {
  const lab = threeFullNodes();
  lab.run('kubectl taint node node-3 gpu=yes:NoSchedule; kubectl cordon node-2');
  const flow = lab.act(pod('report', '1.5', '100Mi'));
  const step = decisionOf(flow);
  const { textOf } = lab.painted(flow, step, [1500, 900]);
  expect(textOf('node node-3')).toMatch(/untolerated taint/);
  expect(textOf('node node-2')).toMatch(/cordoned/);
  expect(['node-1', 'node-2', 'node-3'].map((node) => textOf(`room ${node}`)?.includes('new pod'))).toEqual([
    true,
    false,
    false,
  ]);
  expect(lab.painted(flow, step, [510, 456]).textOf('node node-3')).toBe('node-3 | taint gpu=yes');
  expect(cardOf(step).slice(1)).toEqual([
    'node-2: is cordoned',
    'node-3: has the untolerated taint gpu=yes:NoSchedule',
  ]);
});

test('a pod without requests has no bars: nothing if it simply gets a node, and only headings if a node refuses it', () => {
  const lab = subjectLab();
  expect(stepsAbout(lab.act(apply(readFileSync('walkthroughs/samples/first-app.yaml', 'utf8'))), 'scheduling')).toEqual(
    [],
  );
  const flow = lab.act(apply(workload('Deployment', 'picky', 'image: nginx', '', 'nodeSelector: {disk: ssd}')));
  const { textOf } = lab.painted(flow, decisionOf(flow));
  expect([textOf('room node-1'), textOf('node node-1')]).toEqual([
    undefined,
    'node-1 | lacks the label disk=ssd of its nodeSelector',
  ]);
});

test('a narrow heading names the label that a node affinity misses', () => {
  const lab = subjectLab();
  const terms = 'nodeSelectorTerms: [{matchExpressions: [{key: gpu, operator: In, values: ["true"]}]}]';
  const flow = lab.act(
    pod(
      'train',
      '100m',
      '1Gi',
      `affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {${terms}}}}`,
    ),
  );
  expect(lab.painted(flow, decisionOf(flow), [510, 456]).textOf('node node-1')).toBe('node-1 | lacks gpu=true');
});

test('a new pod waits until it has a node, and its request has one unit in the picture and on the card', () => {
  const lab = subjectLab();
  const flow = lab.act(pod('small', '100m', '300Mi'));
  const step = decisionOf(flow);
  const before = flow.steps[step.number - 2] as FlowStep;
  expect(lab.painted(flow, before).partOf('pods/default/small')?.label).toMatch(/waiting: Pending, waits for a node/);
  const { textOf, partOf } = lab.painted(flow, step, [510, 456]);
  expect([textOf('scheduled pod'), cardOf(step)[1]]).toEqual([
    expect.stringContaining('0.1 CPUs'),
    'It requests: cpu: 0.1, memory: 300Mi',
  ]);
  expect(
    step.subject.nodes.filter(({ name }) => partOf(`room ${name}`)?.markup.includes('stroke-dasharray')),
  ).toHaveLength(2);
});

test('the control plane of kubeadm does not count as a node with room', () => {
  const lab = subjectLab({ preset: 'kubeadm', workers: 1 });
  lab.run(`${apply(resident('db', 1, '3', '1Gi'))}\nsleep 10`);
  const [sentence, , room] = cardOf(decisionOf(lab.act(pod('report', '1.2', '100Mi'))));
  expect([sentence, room]).toEqual([
    expect.stringContaining('no worker has 1.2 CPUs free'),
    expect.stringContaining('on node-1'),
  ]);
});

test('the room that a preempting pod has reserved counts as requested', () => {
  const lab = subjectLab({ workers: 1 });
  const slow = 'image: busybox, command: [sleep, "999"], resources: {requests: {cpu: "2"}}';
  lab.run(`kubectl create priorityclass high --value=1000\n${apply(workload('Deployment', 'low', slow))}\nsleep 10`);
  lab.run(`${pod('urgent', '3', '100Mi', 'priorityClassName: high')}\nsleep 2`);
  const [node] = decisionOf(lab.act(pod('small', '1.5', '100Mi'), 5)).subject.nodes;
  expect([node?.fit.type, node?.cpu.shares.map(({ name }) => name)]).toEqual(['lacks', ['urgent', 'low']]);
});

test('of 50 nodes, the chosen one is open and the others are counted', () => {
  const lab = subjectLab({ workers: 50 });
  lab.run(`${apply(workload('Deployment', 'fill', requesting('3', '1Gi'), 'replicas: 38'))}\nsleep 20`);
  const flow = lab.act(pod('report', '1.5', '2Gi'));
  const { textOf, spoken } = lab.painted(flow, decisionOf(flow), [510, 456]);
  const node = lab.run('kubectl get pod report -o jsonpath={.spec.nodeName}');
  expect(textOf(`node ${node}`)).toBe(`${node} | fits: chosen`);
  expect(textOf('fold')).toContain('11 fit, 38 without room');
  expect(cardOf(decisionOf(flow))[0]).toContain(
    'for pod report, which fits on 12 nodes; 38 nodes have too little free CPU for its request of 1.5.',
  );
  expect(spoken).toContain('Of 44 more nodes');
});

test.each(sampleSeeds('scheduling subjects', 4))(
  'each amount and verdict equals what kubectl describe reports (seed %i)',
  (seed) => {
    const roll = diceOf(seed * 7919);
    const workers = [1, 2, 3, 7][seed % 4] ?? 1;
    const lab = subjectLab({ seed, workers, addons: true });
    const names = Array.from(
      { length: 2 + roll(workers * 5) },
      (_, index) => `${'analytics-'.repeat(roll(3))}app-${index}`,
    );
    const deployments = names.map((name) =>
      workload('Deployment', name, requesting(`${10 + roll(900)}m`, `${16 + roll(1900)}Mi`)),
    );
    lab.run(`${apply(...deployments)}\nsleep 30`);
    for (const [index, cpu] of [roll(200) + 1, roll(3000) + 1, 4000 + roll(90_000)].entries()) {
      const described = lab
        .run('kubectl describe nodes')
        .split(/^Name: +/m)
        .slice(1);
      const name = `${'a-rather-long-name-'.repeat(roll(3))}pod-${index}`;
      const { subject } = decisionOf(lab.act(pod(name, `${cpu}m`, `${1 + roll(6000)}Mi`), 12));
      const reported = described.map((text) => {
        const amount = (pattern: RegExp): number => milliValue(pattern.exec(text)?.[1]);
        return {
          name: text.split('\n', 1)[0],
          cpu: { allocatable: amount(/Allocatable:[^]*?cpu: +(\S+)/), requested: amount(/^ {2}cpu +(\S+)/m) },
          memory: {
            allocatable: amount(/Allocatable:[^]*?memory: +(\S+)/) / 1000,
            requested: amount(/^ {2}memory +(\S+)/m) / 1000,
          },
        };
      });
      expect(subject.nodes).toMatchObject(reported);
      const chosen = subject.nodes.find(({ fit }) => fit.type === 'chosen')?.name ?? '';
      expect(chosen).toBe(lab.run(`kubectl get pod ${name} -o jsonpath={.spec.nodeName}`));
      if (chosen !== '') continue;
      const message = lab.run(`kubectl get pod ${name} -o jsonpath='{.status.conditions[0].message}'`);
      for (const resource of ['cpu', 'memory'] as const) {
        const lacking = subject.nodes.filter(({ fit }) => fit.type === 'lacks' && fit.resources.includes(resource));
        expect(lacking.length, message).toBe(
          Number(new RegExp(`(\\d+) Insufficient ${resource}`).exec(message)?.[1] ?? 0),
        );
      }
    }
  },
);

test('small shares merge into "others" with the exact rest, and a single one keeps its name', () => {
  const [db, dns, agent] = [
    { name: 'db', amount: 2000 },
    { name: 'dns', amount: 100 },
    { name: 'agent', amount: 50 },
  ] as const;
  expect(mergedShares({ allocatable: 4000, requested: 2175, shares: [db, dns, agent] }, 400)).toEqual([
    db,
    { name: 'others', amount: 175 },
  ]);
  expect(mergedShares({ allocatable: 4000, requested: 2100, shares: [db, dns] }, 400)).toEqual([db, dns]);
});

test('free memory is rounded down, so it never reads like a request that did not fit', () => {
  expect(roomText('memory', 2 * 2 ** 30 - 1)).toBe('1.99Gi');
});
