// Tests what the rows of the tree say in the default side bar.
import { expect, test } from 'vitest';
import type { Health } from '../kube/summary.ts';
import { visibleDetails } from './row-wording.ts';
import { clusterWideRow } from './tree-rows.ts';

test.each<[string, string, string, Health, string]>([
  ['web', 'Deployment', '≈ 1/1, assumed', 'ok', 'Deployment · ≈ 1/1'],
  ['productcatalogservice', 'Deployment', '≈ 1/1, assumed', 'ok', '≈ 1/1'],
  ['checkoutservice', 'Deployment', '3/3, failing', 'bad', '3/3, failing'],
  ['web', 'Service', '10.96.1.1:80', 'ok', 'Service · 10.96.1.1:80'],
  ['shop', 'Service', 'node port 30080, 10.96.1.1:80', 'ok', 'Service · node port 30080, 10.96.1.1:80'],
  ['adservice', 'Service', '≈ 10.96.126.151:9555, assumed', 'ok', 'Service · ≈'],
  ['recommendationservice', 'Service', '10.96.1.1:8080', 'ok', 'Service'],
  ['shippingservice', 'Service', 'has a wrong target port', 'bad', 'has a wrong target port'],
  ['x'.repeat(40), 'ConfigMap', '1 key', 'plain', '1 key'],
  ['x'.repeat(40), 'Role', '', 'plain', 'Role'],
  ['kube-apiserver', 'Component', 'control-plane-2, not ready', 'bad', 'control-plane-2, not ready · Component'],
])('the row of %s, a %s with the state "%s", keeps its words', (label, kind, description, health, expected) => {
  const ref = { plural: `${kind.toLowerCase()}s`, name: label };
  const row = {
    ...clusterWideRow,
    label,
    kind,
    description,
    health,
    ...(kind === 'Component' ? { component: label } : { ref }),
  };
  expect(visibleDetails(row, 1)).toBe(expected);
});

test.each<[string, Health, number, string]>([
  ['1/1 ready', 'ok', 0, 'Pod · 1/1 ready · node-1 · 5m'],
  ['1/1 ready, 2 restarts', 'ok', 2, 'Pod · 1/1 ready · ↻2 · node-1 · 5m'],
  ['failing: CrashLoopBackOff, 2 restarts', 'bad', 2, 'failing: CrashLoopBackOff · ↻2 · node-1 · 5m'],
])(
  'the row of a pod with the state "%s" keeps its restarts, node and age',
  (description, health, restarts, expected) => {
    const row = {
      ...clusterWideRow,
      label: '…-pzb4v',
      kind: 'Pod',
      description,
      health,
      pod: { node: 'node-1', restarts, age: '5m' },
    };
    expect(visibleDetails(row, 2)).toBe(expected);
  },
);
