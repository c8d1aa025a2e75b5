// Tests a whole cluster with three members of etcd: what users see when it loses its quorum, and that a saved cluster
// keeps its members.
import { describe, expect, test } from 'vitest';
import type { Cluster } from '../../index.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import type { ApiResponse } from '../../api/shared/requests/request.ts';
import { viewEtcd } from './observe-etcd.ts';
import { whyEtcd, whyMember } from './why-etcd.ts';

const SECOND_US = 1_000_000;

function wait(cluster: Cluster, seconds: number): void {
  cluster.runUntil(cluster.nowUs + seconds * SECOND_US);
}

function create(cluster: Cluster, name: string): ApiResponse | undefined {
  const body = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } };
  let response: ApiResponse | undefined;
  cluster.apply(
    { type: 'api', request: { method: 'POST', path: '/api/v1/namespaces/default/configmaps', body } },
    (output) => {
      if (output.type === 'api') response = output.response;
    },
  );
  cluster.runToIdle(60 * SECOND_US);
  return response;
}

describe('a cluster with three members of etcd', () => {
  test('explains an election and a lost quorum, rejects writes, and has lost nothing when a member returns', () => {
    const cluster = bootedCluster({ etcdMembers: 3, workers: 1 });
    const why = (): string => whyEtcd(cluster.parts).text;
    expect(create(cluster, 'before')?.code).toBe(201);
    expect(why()).toBe('etcd works: etcd-0 leads, and 3 of 3 voting members are available.');
    const healthyUs = cluster.nowUs - 1;
    cluster.apply({ type: 'kill', process: 'etcd-0' });
    expect(why()).toBe('etcd has no leader: the members have not finished an election.');
    expect(create(cluster, 'with-two')?.code).toBe(201);
    cluster.apply({ type: 'machine', machine: 'etcd-1', change: 'switchOff' });
    wait(cluster, 5);
    expect(whyEtcd(cluster.parts)).toMatchObject({
      text: 'etcd has no quorum: a write needs 2 of its 3 members, but only 1 is available.',
      next: 'kubelab component etcd-0 start',
    });
    const roles = (timeUs?: number): readonly string[] => cluster.picture(timeUs).etcd.map(({ role }) => role);
    expect(roles()).toEqual(['down', 'down', 'candidate']);
    expect(roles(healthyUs)).toEqual(['leader', 'follower', 'follower']);
    expect(whyMember(cluster.parts, 'etcd-1')?.text).toBe('etcd-1 is down, because etcd-1 is switched off.');
    expect(create(cluster, 'rejected')?.body).toMatchObject({ message: expect.stringMatching(/^etcdserver: /) });
    expect(cluster.idle).toBe(true);
    cluster.apply({ type: 'restart', process: 'etcd-0' });
    wait(cluster, 5);
    expect(create(cluster, 'after')?.code).toBe(201);
    expect(['before', 'with-two'].map((name) => cluster.objectAt(`configmaps/default/${name}`)?.kind)).toEqual([
      'ConfigMap',
      'ConfigMap',
    ]);
  });

  test('continues from its saved state with the same members, also if one was down', () => {
    const before = bootedCluster({ etcdMembers: 3, workers: 1 });
    before.apply({ type: 'kill', process: 'etcd-0' });
    // It may have been the leader.
    wait(before, 5);
    expect(create(before, 'kept')?.code).toBe(201);
    const resume = before.save();
    const after = bootedCluster({ workers: 1, ...(resume && { resume }) });
    const ids = (cluster: Cluster): readonly string[] => viewEtcd(cluster.parts).members.map(({ id }) => id);
    expect(ids(after)).toEqual(ids(before));
    expect(create(after, 'kept')?.code).toBe(409);
  });

  test('takes the saved state of a cluster with one member', () => {
    const before = bootedCluster({ workers: 1 });
    create(before, 'kept');
    const resume = before.save();
    const after = bootedCluster({ workers: 1, etcdMembers: 3, ...(resume && { resume }) });
    expect(create(after, 'kept')?.code).toBe(409);
    expect(viewEtcd(after.parts).reachable).toBe(3);
  });
});
