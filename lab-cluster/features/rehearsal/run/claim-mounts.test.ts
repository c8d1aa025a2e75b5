// Tests when a new pod counts as mounting the same data as an old one.
import { expect, test } from 'vitest';
import type { Pod } from '../../../api/core/pod/types.ts';
import { stillMounts, unmarkedClaimsOf } from './claim-mounts.ts';

function podWith(name: string, ...containers: readonly object[]): Pod {
  const volumes = ['old', 'new'].map((claimName) => ({ name: claimName, persistentVolumeClaim: { claimName } }));
  return { apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: { containers, volumes } } as unknown as Pod;
}

function container(name: string, claim: string, mountPath: string, more: object = {}): object {
  const env = [
    { name: 'POD', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
    { name: 'FOLDER', value: 'data-$(POD)' },
  ];
  return { name, env, volumeMounts: [{ name: claim, mountPath, ...more }] };
}

function keeps(old: Pod, next: Pod): readonly boolean[] {
  return unmarkedClaimsOf(old, []).map((mount) => stillMounts(next, old, mount));
}

const backup = container('backup', 'old', '/backup', { readOnly: true });

test.each([
  ['moves its claim', true, container('main', 'old', '/opt')],
  ['is renamed', true, container('next', 'old', '/srv')],
  ['gets another claim at another path', false, container('main', 'new', '/opt')],
  ['is renamed and gets another claim', false, container('next', 'new', '/srv')],
])('a container that %s beside one with the old claim keeps its data: %s', (_, isKept, next) => {
  expect(keeps(podWith('a', container('main', 'old', '/srv'), backup), podWith('b', next, backup))).toEqual([isKept]);
});

test.each(['$(POD)', '$(FOLDER)'])('the subPathExpr %s is the same folder only for a pod of the same name', (subPathExpr) => {
  const named = (name: string): Pod => podWith(name, container('main', 'old', '/srv', { subPathExpr }));
  expect(['a', 'b'].flatMap((name) => keeps(named('a'), named(name)))).toEqual([true, false]);
});
