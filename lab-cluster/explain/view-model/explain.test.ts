// Tests the texts of the inspector: what happened, why, and the command for a real cluster.
import { describe, expect, test } from 'vitest';
import { builtInCatalog } from '../../api/catalog.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Chain } from '../../base/sim/netfilter.ts';
import { objectTitle } from './titles.ts';
import { collectEpisode } from './episode.ts';
import { type ExplainSource, explainNamed, explainSpan } from './explain.ts';
import type { SpanRow } from './picture-types.ts';
import type { WhySource } from '../judge/question.ts';
import { createApplication } from '../../manifests/application/application.ts';
import { mainAnalogies } from './main-analogies.ts';
import { roleName, roleNames, roleOf } from './roles.ts';
import { spanLines } from './run-output.ts';

function span(id: number, cause: number, part: Partial<SpanRow>): SpanRow {
  const nothing = {
    did: '',
    saw: '',
    decided: '',
    wrote: '',
    revision: 0,
    code: 0,
    background: false,
    host: 'control-plane',
  };
  return {
    id,
    cause,
    kind: 'reconcile',
    component: 'x',
    verb: 'reconcile',
    object: '',
    startUs: id * 1000,
    endUs: id * 1000 + 500,
    ...nothing,
    ...part,
  };
}

/** Example spans, from the user's click to the scheduling of a pod. */
const spans: readonly SpanRow[] = [
  span(2, 0, { kind: 'input', component: 'outside', verb: 'apply', object: 'deployments/shop/web' }),
  span(4, 2, {
    kind: 'serve',
    component: 'kube-apiserver',
    verb: 'create',
    object: 'deployments/shop/web',
    revision: 7,
    code: 201,
  }),
  span(6, 4, { kind: 'watch', component: 'replicaset-controller', verb: 'added', object: 'replicasets/shop/web-1' }),
  span(8, 6, {
    component: 'replicaset-controller',
    object: 'replicasets/shop/web-1',
    saw: '0 of 3 pods',
    wrote: '3 pods.',
  }),
  span(10, 8, { kind: 'request', component: 'replicaset-controller', verb: 'create', object: 'pods/shop/*' }),
  span(12, 10, {
    kind: 'decide',
    component: 'kube-scheduler',
    verb: 'schedule',
    object: 'pods/shop/web-1-x',
    decided: 'No node fits.',
  }),
  span(14, 12, {
    kind: 'request',
    component: 'kube-scheduler',
    verb: 'update',
    object: 'leases/kube-system/kube-scheduler',
  }),
  span(16, 1, { component: 'stranger', object: 'pods/other/y', wrote: 'something else' }),
];

const pod: KubeObject & { spec: object; status: object } = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web-1-x', namespace: 'shop', uid: 'u', resourceVersion: '9', creationTimestamp: '' },
  spec: { containers: [{ name: 'c', image: 'nginx' }] },
  status: {
    phase: 'Pending',
    conditions: [{ type: 'PodScheduled', status: 'False', message: '0/3 nodes are available: 3 Insufficient cpu.' }],
  },
};

const noObjects: WhySource = {
  application: () => createApplication({ objects: [], scope: 'cluster' }),
  containers: () => [],
  listening: () => undefined,
  dateMs: 0,
  list: () => [],
  lastWords: () => [],
  isStopped: () => false,
  lostMachine: () => undefined,
  rejectedNodes: () => [],
  refusal: () => undefined,
  startError: () => undefined,
};

function source(part: Partial<ExplainSource> = {}): ExplainSource {
  return {
    catalog: builtInCatalog,
    span: (id) => spans.find((each) => each.id === id),
    detail: () => undefined,
    stepsAbout: (object) => spans.filter((each) => each.object === object).toReversed(),
    lastStepOf: (component) => spans.findLast((each) => each.component === component),
    object: (object) => (object === 'pods/shop/web-1-x' ? pod : undefined),
    versions: () => ({ before: undefined, after: pod }),
    deletion: () => undefined,
    story: (_object, { id, component }) => [{ text: `the steps up to ${component}`, span: id }],
    ownRole: () => undefined,
    schedulerTable: () => undefined,
    isolation: () => undefined,
    why: noObjects,
    ...part,
  };
}

describe('a step', () => {
  test('has its texts, its causes back to the user’s action, its command and its role', () => {
    const { diff: _, ...explanation } = explainSpan(source(), 12) ?? { diff: [] };
    expect(explanation).toEqual({
      title: 'Scheduler',
      subtitle: 'schedule Pod web-1-x · 0.5 ms',
      saw: '',
      decided: 'No node fits.',
      wrote: '',
      reasons: [
        { text: 'ReplicaSet controller: 3 pods', span: 8 },
        { text: 'You applied Deployment web', span: 2 },
      ],
      pipeline: [],
      command: 'kubectl describe pod web-1-x -n shop',
      role: 'kube-scheduler',
      roleTexts: roleOf('kube-scheduler'),
    });
  });
  test('has no explanation if the trace has dropped it, and a reason says so if the trace has dropped a cause', () => {
    expect(explainSpan(source(), 99)).toBeUndefined();
    expect(explainSpan(source(), 16)?.reasons).toEqual([
      { text: 'The trace no longer contains the earlier steps', span: 0 },
    ]);
  });
  test('combines repeated tries of a component into one reason', () => {
    const tries = Array.from({ length: 30 }, (_, i) =>
      span(100 + 2 * i, i === 0 ? 8 : 98 + 2 * i, {
        kind: 'decide',
        component: 'kube-scheduler',
        object: 'pods/shop/a',
        decided: `No node, ${i}.`,
      }),
    );
    const all = [...spans, ...tries];
    const explanation = explainSpan(source({ span: (id) => all.find((each) => each.id === id) }), 158);
    expect(explanation?.reasons.map(({ text }) => text)).toEqual([
      'Scheduler: No node, 28',
      'ReplicaSet controller: 3 pods',
      'You applied Deployment web',
    ]);
  });
  test('of the API server shows its pipeline and the changed lines', () => {
    const detail = { user: 'admin', pipeline: [{ step: 'authorise', text: 'admin may create deployments' }] };
    const explanation = explainSpan(source({ detail: () => detail }), 4);
    expect(explanation?.pipeline).toEqual(detail.pipeline);
    expect(explanation?.diff[0]).toEqual({ mark: '+', text: 'apiVersion: v1' });
  });
  test('of kube-proxy shows the chain with the previous shares', () => {
    const chain = (...addresses: readonly string[]): Chain => ({
      name: 'KUBE-SVC-A',
      rules: addresses.map((address, index) => ({
        matches: [
          { kind: 'comment', text: `shop/web -> ${address}` },
          ...(index < addresses.length - 1
            ? [{ kind: 'random', probability: 1 / (addresses.length - index) } as const]
            : []),
        ],
        target: { kind: 'jump', chain: `KUBE-SEP-${address}` },
      })),
    });
    const detail = { kind: 'service-chain', service: 'shop/web', before: chain('a:80'), after: chain('a:80', 'b:80') };
    const sync = span(20, 0, { kind: 'sync', component: 'kube-proxy/node-1', object: 'services/shop/web' });
    const explanation = explainSpan(source({ span: () => sync, detail: () => detail }), 20);
    expect(explanation?.chain).toEqual({
      service: 'shop/web',
      chain: 'KUBE-SVC-A',
      rows: [
        { endpoint: 'a:80', probability: 0.5, share: 0.5, shareBefore: 1, chosen: false },
        { endpoint: 'b:80', probability: 1, share: 0.5, chosen: true },
      ],
    });
    expect(explanation?.command).toBe('iptables -t nat -L KUBE-SVC-A');
    expect(explanation?.title).toBe('kube-proxy on node-1');
  });
});

describe('an object', () => {
  test('keeps its reasons after a user has read it', () => {
    const name = 'pods/shop/web-1-x';
    const read = span(20, 0, {
      kind: 'request',
      component: 'kubectl',
      verb: 'get',
      object: name,
      wrote: 'the server answered 200',
    });
    const afterRead = source({ stepsAbout: (object) => [read, ...source().stepsAbout(object)] });
    expect(explainNamed(afterRead, name).reasons).toEqual(explainNamed(source(), name).reasons);
  });
  test('with a problem gives its reasons, nearest first', () => {
    const facts = [{ type: 'cordon' }] as const;
    const rejectedNodes = () => [{ name: 'node-1', reason: 'node(s) were unschedulable', facts, lastingFacts: facts }];
    expect(explainNamed(source({ why: { ...noObjects, rejectedNodes } }), 'pods/shop/web-1-x')).toMatchObject({
      title: 'Pod web-1-x',
      saw: 'Pending without a node, 0 of 1 container ready. 0/3 nodes are available: 3 Insufficient cpu.',
      reasons: [
        { text: '0/3 nodes are available: 3 Insufficient cpu' },
        { text: 'node-1 is cordoned' },
        { text: 'the steps up to kube-scheduler' },
      ],
      command: 'kubectl describe pod web-1-x -n shop',
      role: 'Pod',
    });
  });
  test('that does not exist is reported as such', () => {
    expect(explainNamed(source(), 'pods/shop/nobody')).toMatchObject({ subtitle: 'does not exist', diff: [] });
  });
  test('that is a component shows its newest step and its role', () => {
    expect(explainNamed(source(), 'kube-scheduler')).toMatchObject({ title: 'Scheduler', role: 'kube-scheduler' });
    expect(explainNamed(source(), 'kubelet/node-1')).toMatchObject({
      title: 'kubelet on node-1',
      saw: 'This component has no steps yet.',
      role: 'kubelet',
    });
  });
});

test('an episode contains only the steps that its input caused', () => {
  const [root, ...later] = spans;
  const episode = collectEpisode(root as SpanRow, later, 100, builtInCatalog);
  expect(episode.title).toBe('apply Deployment web');
  expect(episode.spans.map(({ id }) => id)).toEqual([2, 4, 6, 8, 10, 12]);
  expect(collectEpisode(root as SpanRow, later, 3, builtInCatalog)).toMatchObject({
    truncated: true,
    spans: { length: 3 },
  });
});

test('the output of a run has a line for each span with a text', () => {
  expect(spanLines(spans)).toEqual([
    '    0.002 s  You                      apply Deployment web → API server → etcd, revision 7',
    '    0.008 s  ReplicaSet controller    0 of 3 pods → 3 pods',
    '    0.012 s  Scheduler                No node fits',
    '    0.016 s  stranger                 something else',
  ]);
});

test('equal steps of several nodes share a line, with the revisions of all of them', () => {
  const started = (id: number, node: string): readonly SpanRow[] => [
    span(id, 2, {
      component: `kubelet/${node}`,
      host: node,
      object: `pods/shop/web-${id}`,
      wrote: `started web-${id} on ${node}`,
    }),
    span(id + 2, id, { kind: 'request', component: `kubelet/${node}`, object: `pods/shop/web-${id}/status` }),
    span(id + 4, id + 2, { kind: 'serve', component: 'kube-apiserver', verb: 'patch', revision: id, code: 200 }),
  ];
  const other = span(50, 2, {
    component: 'kubelet/node-1',
    host: 'node-1',
    object: 'pods/shop/web-50',
    wrote: 'stopped web-50',
  });
  expect(spanLines([...started(20, 'node-1'), ...started(30, 'node-2'), ...started(40, 'node-3'), other])).toEqual([
    '    0.020 s  kubelet on node-1        started web-20 on node-1 → API server → etcd, revisions 20, 30 and 40 (also on node-2 and node-3)',
    '    0.050 s  kubelet on node-1        stopped web-50',
  ]);
});

test('steps of a controller that differ only in their counts share the line of the last one', () => {
  const counted = (id: number, name: string, wrote: string): SpanRow =>
    span(id, 2, { kind: 'reconcile', component: 'stranger', object: `replicasets/shop/${name}`, wrote });
  expect(
    spanLines([
      counted(20, 'web', '1 pod ready'),
      counted(30, 'db', '7 pods ready'),
      counted(40, 'web', '2 pods ready'),
    ]),
  ).toEqual([
    '    0.030 s  stranger                 7 pods ready',
    '    0.040 s  stranger                 2 pods ready (the last of 2 such steps)',
  ]);
});

describe('roles', () => {
  test('have a different text for each analogy, and the main ones have all analogies', () => {
    const texts = roleNames.flatMap((name) => Object.values(roleOf(name) ?? {}) as string[]);
    expect(texts.length).toBe(roleNames.length * 3 + Object.keys(mainAnalogies).length * 2);
    expect(new Set(texts).size).toBe(texts.length);
  });
  test.each([
    ['kubelet/node-2', 'kubelet'],
    ['etcd-0', 'etcd'],
    ['kube-controller-manager/replicaset-controller', 'replicaset-controller'],
    ['outside', 'kubectl'],
  ])('the role of %s is that of %s', (component, role) => {
    expect(roleName(component)).toBe(role);
    expect(roleOf(role)).toBeDefined();
  });
  test('exist for every controller and kind, here or in the definition of the controller', async () => {
    const { controllers } = await import('../../components/controllers/registry.ts');
    const { kinds } = await import('../../api/registry.ts');
    const names = controllers.map(({ name }) => name);
    expect(names.length).toBeGreaterThan(1);
    const withRole = new Set(controllers.filter(({ role }) => role !== undefined).map(({ name }) => name));
    const missing = [...names, ...kinds.map(({ kind }) => kind)].filter(
      (name) => !withRole.has(name) && roleOf(roleName(name)) === undefined,
    );
    expect(missing, 'give defineController a `role`, or add the kind to explain/view-model/kind-roles.ts').toEqual([]);
  });
});

test('the title of an object without a name does not use the namespace as its name', () => {
  expect(['configmaps/default/web', 'configmaps/default', 'nodes/node-1'].map((object) => objectTitle(object))).toEqual(
    ['ConfigMap web', 'ConfigMap in default', 'Node node-1'],
  );
});
