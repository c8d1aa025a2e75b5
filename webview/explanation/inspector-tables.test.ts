// Tests the tables and lists of an explanation: the scheduler's verdicts, the rules of a Service, isolation, the
// pipeline and the diff.
import { expect, test } from 'vitest';
import type { ChainTable, Explanation, SchedulerTable } from '../../lab-cluster/index.ts';
import { texts } from '../testing/browser.ts';
import { inspect, objectSubject } from '../testing/explanations.ts';
import { connect } from '../testing/open-view.ts';
import { Story } from '../testing/outline.ts';
import { inThePast, smallScene, stateWith } from '../testing/pictures.ts';

const state = stateWith({}, { ...objectSubject('secrets/shop/key'), goal: inThePast.goal });

async function tell(name: string, scenes: Readonly<Record<string, Partial<Explanation>>>): Promise<void> {
  const view = await connect(smallScene);
  const story = new Story();
  for (const [title, explanation] of Object.entries(scenes)) {
    await inspect(view, state, explanation);
    story.show(title, '.section:not(:has(.actions))>*');
  }
  await story.matches(import.meta.dirname, name);
}

type Row = SchedulerTable['nodes'][number];
const passed = (plugin: string) => ({ plugin, phase: 'Filter' as const, passed: true });
const scored = (node: string, score: number): Row => ({
  node,
  feasible: true,
  total: score,
  verdicts: [
    passed('NodeName'),
    passed('NodeResourcesFit'),
    { plugin: 'NodeResourcesBalancedAllocation', phase: 'Score', score },
  ],
});
const refused = (node: string, reason: string, ...more: Row['verdicts']): Row => ({
  node,
  feasible: false,
  total: 0,
  verdicts: [{ plugin: 'NodeResourcesFit', phase: 'Filter', passed: false, reason }, ...more],
});
const table = (chosen: string, nodes: readonly Row[], message = '') => ({
  scheduler: { pod: 'shop/web', chosen, message, nodes },
});

test('the table of the scheduler has the plugins that reject a node, the scores and the totals', async () => {
  const preemption = (isPassed: boolean) => ({
    plugin: 'NodeResourcesPreempt',
    phase: 'PostFilter' as const,
    passed: isPassed,
  });
  const reasons = [
    refused('a', 'Too many pods', preemption(true)),
    refused('b', 'fourteen chars', preemption(false)),
    refused('c', 'fifteen letters'),
  ];
  await tell('tables-scheduler', {
    'one node lacks CPU': table('node-2', [
      scored('node-10', 20),
      scored('node-2', 80),
      refused('node-3', 'Insufficient cpu'),
    ]),
    'every node passes': table('node-1', [scored('node-1', 0)]),
    'no node fits': table('', reasons, '0/3 nodes are available'),
    'three plugins': table('', [refused('a', 'no', passed('NodeName'), passed('NodePorts'))]),
    'no nodes': table('', []),
  });
});

test('of too many nodes it has the chosen one and those with the highest totals', async () => {
  const view = await connect(smallScene);
  const nodes = [refused('a', 'no'), scored('b', 0), scored('c', 30), scored('d', 50), scored('e', 50)];
  const shown = async (rows: readonly Row[], width: number) => {
    await inspect(view, state, table('e', rows), width);
    return [...texts('.verdicts th:not(.lead)').slice(1), ...texts('.note')];
  };
  expect(await shown(nodes.slice(1), 340)).toEqual(['b', 'c', 'd', 'e']);
  expect(await shown(nodes, 340)).toEqual(['e', 'd', 'c', 'b', '1 other node, with no higher total.']);
  expect(await shown(nodes, 339)).toEqual(['e', 'd', 'c', '2 other nodes, with no higher total.']);
});

test('the rules of a Service have their chances, and what a packet drew or the shares before a change', async () => {
  const chain = (...parts: readonly Partial<ChainTable['rows'][number]>[]) => {
    const rows = parts.map((part, index) => ({
      endpoint: `10.244.0.${index}:80`,
      probability: 1 / (3 - index),
      share: 1 / 3,
      chosen: false,
      ...part,
    }));
    return { chain: { service: 'shop/web', chain: 'KUBE-SVC-WEB', rows } };
  };
  await tell('tables-chain', {
    plain: chain({}, {}, {}),
    'with a packet': chain({ drawn: 0.712, shareBefore: 0.5 }, { drawn: 0.1, chosen: true }, {}),
    'with a new endpoint': chain({ shareBefore: 0.5 }, { shareBefore: 0.5 }, {}),
    'without endpoints': chain(),
  });
});

test('an explanation has the isolation of containers, the steps in the API server, the change and the command', async () => {
  const isolation = (...containers: readonly string[]) => ({
    containers,
    rows: [{ name: 'network', text: 'its own' }],
  });
  const diff = (['+', '-', ' '] as const).map((mark) => ({ mark, text: 'replicas: 3' }));
  await tell('tables-others', {
    'equal containers': { isolation: [isolation('app', 'log')] },
    'different containers': { isolation: [isolation('app', 'log'), isolation('debug')] },
    'a request': { pipeline: [{ step: 'Authentication', text: 'You are admin' }], diff, command: 'iptables -L' },
  });
});

test('a diff has at most 60 lines', async () => {
  const view = await connect(smallScene);
  const ends = [];
  for (const length of [60, 62]) {
    await inspect(view, state, {
      diff: Array.from({ length }, (_, index) => ({ mark: ' ', text: `line ${index + 1}` })),
    });
    ends.push(texts('.code>div').slice(59));
  }
  expect(ends).toEqual([['line 60'], ['line 60', '2 more lines in the editor']]);
});
