// Tests the version skew policy of `kubeadm upgrade apply`.
import { expect, test } from 'vitest';
import { skewProblems } from './versions.ts';

test.each([
  ['v1.34.9', 'v1.35.8', 'v1.35.8', 'v1.32.0', [], []],
  ['v1.34.9', 'v1.36.0', 'v1.35.8', 'v1.34.9', ['upgrade only 1 minor version', 'kubeadm minor release (36 > 35)'], []],
  [
    'v1.36.3',
    'v1.34.9',
    'v1.36.3',
    'v1.34.9',
    ['minimum supported version', 'downgrade only 1 minor'],
    ['Kubernetes version 1.36'],
  ],
  ['v1.34.9', 'v1.35.8', 'v1.35.2', 'v1.34.9', [], ['Upgrade kubeadm first']],
  ['v1.36.3', 'v1.37.3', 'v1.37.3', 'v1.33.1', [], ['too old that have these versions [v1.33.1]']],
])('from %s to %s with kubeadm %s and a kubelet %s', (current, target, kubeadm, kubelet, mandatory, skippable) => {
  const containing = (parts: readonly string[]): unknown[] =>
    parts.map((part) => expect.stringContaining(part) as unknown);
  expect(skewProblems({ current, target, kubeadm, kubelets: [kubelet, kubelet] })).toEqual({
    mandatory: containing(mandatory),
    skippable: containing(skippable),
  });
});
