// Tests the wordings that the rows of the tree get in the default side bar.
import { expect, test } from 'vitest';
import type { Health } from '../kube/summary.ts';
import { wordingOf } from './row-wording.ts';
import { clusterWideRow } from './tree-rows.ts';

test.each<[string, string, string, Health, number, string]>([
  ['web', 'Deployment', '≈ 1/1, assumed', 'ok', 1, 'web Deployment · ≈ 1/1'],
  ['cartservice', 'Deployment', '≈ 1/1, assumed', 'ok', 1, 'cartservice Deployment · ≈ 1/1'],
  ['checkoutservice', 'Deployment', '≈ 1/1, assumed', 'ok', 1, 'checkoutservice Deployment ≈ 1/1'],
  ['productcatalogservice', 'Deployment', '≈ 1/1, assumed', 'ok', 1, 'productcatalogservice ≈ 1/1'],
  ['recommendationservice', 'Deployment', '≈ 1/1, assumed', 'ok', 1, 'recommendationservice ≈ 1/1'],
  ['recommendations', 'Deployment', '0/1, failing', 'bad', 1, 'recommendations Deployment 0/1'],
  ['checkoutservice', 'Deployment', '3/3, failing', 'bad', 1, 'checkoutservice Deployment failing'],
  ['adservice', 'Service', '≈ 10.96.126.151:9555, assumed', 'ok', 1, 'adservice Service · ≈ port 9555'],
  ['kube-dns', 'Service', '10.96.100.10:53,9153', 'ok', 1, 'kube-dns Service · ports 53,9153'],
  ['recommendationservice', 'Service', '10.96.1.1:8080', 'ok', 1, 'recommendationservice Service'],
  ['shop', 'Service', '127.0.0.1:28080, 198.51.100.1:80', 'ok', 1, 'shop Service · 127.0.0.1:28080'],
  ['frontend', 'Service', 'has no endpoints', 'bad', 3, 'frontend Service · no endpoints'],
  ['shippingservice', 'Service', 'has a wrong target port', 'bad', 1, 'shippingservice Service · failing'],
  ['control-plane-2', 'Node', 'Ready, cordoned, 5 pods', 'ok', 1, 'control-plane-2 Node · cordoned'],
  ['cloud-controller-manager', 'Component', '', 'ok', 1, 'cloud-controller-manager Comp.'],
  ['cloud-controller-manager', 'Component', 'down', 'bad', 1, 'cloud-controller… down · Comp.'],
  ['kube-apiserver', 'Component', 'control-plane-2, not ready', 'bad', 1, 'apiserver #2 not ready · Comp.'],
  ['kube-controller-manager', 'Component', 'control-plane, standby', 'ok', 1, 'controller… #1 standby · Comp.'],
  [
    'etcd-1',
    'Component',
    'follower, term 2, cut off from the leader',
    'bad',
    1,
    'etcd-1 Comp. · follower, term 2, cut off from the leader',
  ],
  ['shop', 'Service', 'node port 30080, 10.96.1.1:80', 'ok', 1, 'shop Service · node port 30080'],
  ['x'.repeat(40), 'ConfigMap', '1 key', 'plain', 2, `${'x'.repeat(40)} ConfigMap · 1 key`],
])('words the row of %s, a %s with the state "%s"', (label, kind, description, health, depth, expected) => {
  const row = { ...clusterWideRow, label, kind, description, health, ...(kind === 'Component' && { component: label }) };
  expect(Object.values(wordingOf(row, depth)).join(' ')).toBe(expected);
});

test.each<[string, string, Health, number, string, string]>([
  ['…-pzb4v', '1/1 ready', 'ok', 0, 'node-1', '…-pzb4v Pod · 1/1 · node-1 · 5m'],
  ['…-pzb4v', '1/1 ready, 2 restarts', 'ok', 2, 'node-1', '…-pzb4v Pod · 1/1 ready · ↻2 · node-1 · 5m'],
  ['…-pzb4v', 'failing: ImagePullBackOff, 2 restarts', 'bad', 2, 'node-1', '…-pzb4v Pod · failing: ImagePullBackOff · ↻2 · node-1 · 5m'],
  ['…-pzb4v', 'starting', 'busy', 0, 'node-1', '…-pzb4v Pod · starting · node-1 · 5m'],
  ['coredns-66bc5c9577-6gfw6', 'starting', 'busy', 0, '', 'coredns-…-6gfw6 Pod · starting · 5m'],
])('the row of pod %s with the state "%s" keeps its restarts, node and age', (label, description, health, restarts, node, expected) => {
  const row = { ...clusterWideRow, label, kind: 'Pod', description, health, pod: { node, restarts, age: '5m' } };
  expect(Object.values(wordingOf(row, 2)).join(' ')).toBe(expected);
});
