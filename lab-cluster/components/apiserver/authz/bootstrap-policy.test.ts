// Compares the default roles and bindings with those of a real API server, and tests that a restart restores them.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { ClusterRole } from '../../../api/rbac/cluster-role/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { createApiLab } from '../../../testing/fixtures/api-lab.ts';
import { bootstrapPolicy } from './bootstrap-policy.ts';
import { oracleFolder } from '../../../testing/oracle/recordings.ts';
import { BASE_RELEASE } from '../../../api/shared/releases/release.ts';

const recording = join(oracleFolder(), 'discovery/bootstrap-rbac.json');
const RBAC = '/apis/rbac.authorization.k8s.io/v1';

/** Roles of the distribution that was recorded. Kubernetes does not have them. */
const FOREIGN = /openshift|:service-ca-cert-publisher$/;
/**
 * Roles that the recording lacks, because kubeadm did not set up the recorded cluster. Namespaced roles were not
 * recorded either.
 */
const ADDED = new Set([
  'kubeadm:cluster-admins',
  'system:coredns',
  'csi-disk-controller',
  'cluster-autoscaler',
  'network-agent',
]);

describe('the bootstrap policy, compared with a real API server', () => {
  test('has the same cluster roles and bindings, with labels and annotations', () => {
    const { items } = JSON.parse(readFileSync(recording, 'utf8')) as { items: readonly KubeObject[] };
    const real = items.filter(({ metadata }) => !FOREIGN.test(metadata.name));
    expect(real.length).toBeGreaterThan(100);
    const ours = new Map(
      bootstrapPolicy(BASE_RELEASE).map(({ object }) => [`${object.kind} ${object.metadata.name}`, object]),
    );
    for (const item of real) {
      const { uid: _uid, resourceVersion: _version, creationTimestamp: _time, ...metadata } = item.metadata;
      const expected = { ...item, metadata } as Record<string, unknown>;
      // A controller writes the rules of aggregated roles.
      if (expected['aggregationRule'] !== undefined) expected['rules'] = null;
      expect(ours.get(`${item.kind} ${metadata.name}`), metadata.name).toEqual(expected);
    }
    const names = new Set(real.map(({ kind, metadata }) => `${kind} ${metadata.name}`));
    const more = bootstrapPolicy(BASE_RELEASE).filter(
      ({ object: { kind, metadata } }) => !names.has(`${kind} ${metadata.name}`) && metadata.namespace === undefined,
    );
    expect(more.every(({ object }) => ADDED.has(object.metadata.name))).toBe(true);
  });
});

test('a restart restores missing rules of a default role, and keeps added ones', () => {
  const lab = createApiLab();
  const path = `${RBAC}/clusterroles/system:basic-user`;
  const added = { verbs: ['get'], apiGroups: [''], resources: ['pods'] };
  expect(lab.patch(path, { rules: [added] }, 'merge').code).toBe(200);
  lab.kernel.kill('kube-apiserver');
  lab.kernel.restart('kube-apiserver');
  lab.settle();
  const role = lab.get(path).body as ClusterRole;
  expect(role.rules).toHaveLength(4);
  expect(role.rules?.[0]).toEqual(added);
});

test('a restart does not change a role that opted out', () => {
  const lab = createApiLab();
  const path = `${RBAC}/clusterroles/system:basic-user`;
  const annotations = { 'rbac.authorization.kubernetes.io/autoupdate': 'false' };
  expect(lab.patch(path, { rules: [], metadata: { annotations } }, 'merge').code).toBe(200);
  lab.kernel.kill('kube-apiserver');
  lab.kernel.restart('kube-apiserver');
  lab.settle();
  expect((lab.get(path).body as ClusterRole).rules ?? []).toEqual([]);
});
