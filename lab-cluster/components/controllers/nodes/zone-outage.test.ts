// Tests when so many nodes are not ready that evictions slow down or stop.
import { expect, test } from 'vitest';
import { plainNode } from '../../../testing/fixtures/plain-objects.ts';
import { wantedTaints } from './node-taints.ts';
import { NO_OUTAGES, outageOf, sameOutages, ZoneTally } from './zone-outage.ts';

const node = (name: string, status: string, labels: object = {}, spec: object = {}) =>
  plainNode(name, { metadata: { labels }, spec, status: { conditions: [{ type: 'Ready', status }] } });

function tallyOf(size: number, notReady: number): ZoneTally {
  const tally = new ZoneTally();
  for (let index = 0; index < size; index++) tally.see(node(`n${index}`, index < notReady ? 'Unknown' : 'True'));
  return tally;
}

test.each([
  [0, 0, 'none', 10],
  [3, 2, 'none', 10],
  [4, 3, 'zone', 100],
  [20, 10, 'none', 10],
  [20, 11, 'zone', 100],
  [50, 49, 'zone', 100],
  [51, 50, 'none', 100],
  [4, 4, 'all', 10],
])(
  '%d nodes of which %d are not ready are the outage %s, with a taint every %d s',
  (size, notReady, outage, seconds) => {
    const tally = tallyOf(size, notReady);
    const any = node('n0', 'Unknown');
    expect(outageOf(any, tally.outages())).toBe(outage);
    expect(sameOutages(tally.outages(), NO_OUTAGES)).toBe(outage === 'none');
    expect([0, 0, seconds * 1e6 - 1, seconds * 1e6].map((nowUs) => tally.takeTurn(any, nowUs))).toEqual([
      0, 10e6, 1, 0,
    ]);
  },
);

test('a node counts once, in its present zone, and not at all with the label exclude-disruption', () => {
  const tally = tallyOf(1, 1);
  const [elsewhere, excluded] = [
    { 'topology.kubernetes.io/zone': 'b' },
    { 'node.kubernetes.io/exclude-disruption': '' },
  ];
  const steps = [{}, {}, elsewhere, excluded, excluded].map((labels) => [
    tally.see(node('ready', 'True', labels)),
    tally.outages().isAll,
  ]);
  expect(steps.map(String)).toEqual(['true,false', 'false,false', 'true,false', 'true,true', 'false,true']);
});

test.each([
  ['none', [], 1],
  ['zone', [], 0],
  ['zone', [{ key: 'node.kubernetes.io/unreachable', effect: 'NoSchedule' }], 1],
  ['zone', [{ key: 'node.kubernetes.io/unreachable', effect: 'NoExecute' }], 1],
  ['all', [{ key: 'node.kubernetes.io/unreachable', effect: 'NoExecute' }], 0],
] as const)('in the outage %s, an unreachable node with %j has %d taints', (outage, taints, count) => {
  expect(wantedTaints(node('n', 'Unknown', {}, { taints }), 'NoExecute', 'now', outage)).toHaveLength(count);
});
