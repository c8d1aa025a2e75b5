// The steps of the hand-written scenes: a Deployment that gets a fourth pod, and a packet to its Service.
import type { Actor, Flow, FlowStep } from '../../lab-cluster/pictures/flow-types.ts';
import { origin } from './rows.ts';

type Row = readonly [
  span: number,
  atMs: number,
  actor: Actor,
  name: string,
  operation: string,
  rest?: Partial<FlowStep>,
];

function flowOf(kind: Flow['kind'], root: number, title: string, rows: readonly Row[]): Flow {
  const steps = rows.map(([span, atMs, actor, name, operation, rest], index): FlowStep => {
    const atUs = origin + atMs * 1000;
    const to = kind === 'action' ? ({ part: 'api' } as const) : (rows[index + 1]?.[2] ?? actor);
    const messages = [
      {
        span,
        timeUs: atUs,
        kind: kind === 'action' ? 'request' : 'traffic',
        from: actor,
        to,
        labels: [operation],
      } as const,
    ];
    const evidence = { cells: [{ title: 'After', count: atMs, value: ['ms'] }] };
    return {
      number: index + 1,
      span,
      spans: [span],
      atUs,
      actors: [actor],
      name,
      sentence: [{ strong: name }, ` ${operation}.`],
      evidence,
      messages,
      objects: [],
      ...rest,
    };
  });
  return { kind, root, title, startUs: origin, steps, isTruncated: false };
}

const pod = 'pods/shop/web-7d9f8c6b5-x2kqp';
const scores: FlowStep['evidence'] = {
  columns: ['Node', 'Score'],
  rows: [
    {
      cells: [
        { value: ['node-2'], mark: 'passed' },
        { value: ['643'], share: 1 },
      ],
      isChosen: true,
    },
    { cells: [{ value: ['node-3'], mark: 'failed' }, { value: ['none'] }] },
  ],
};

export const scalingFlow = flowOf('action', 1, 'apply Deployment web', [
  [2, 8, { part: 'kubectl' }, 'kubectl', 'sent your change', { objects: ['deployments/shop/web'] }],
  [6, 26, { part: 'controllers', name: 'Deployment controller' }, 'Deployment', 'asked for 4 pods'],
  [
    11,
    41,
    { part: 'controllers', name: 'ReplicaSet controller' },
    'ReplicaSet',
    'created 1 pod',
    { note: 'It has no node yet.' },
  ],
  [16, 57, { part: 'scheduler' }, 'Scheduler', 'chose node-2', { evidence: scores, objects: [pod] }],
  [21, 5248, { part: 'kubelet', machine: 'node-2' }, 'kubelet', 'started the pod', { objects: [pod] }],
]);

export const packetFlow = flowOf('packet', 900, 'a request to web', [
  [901, 5290, { part: 'client' }, 'Client', 'sent a request'],
  [902, 5290, { part: 'balancer' }, 'Load balancer', 'chose node-1'],
  [903, 5290, { part: 'pod', machine: 'node-2', pod }, 'Pod', 'answered'],
]);
