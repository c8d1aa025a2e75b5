// Tests in whole clusters how API servers fail over between members of etcd, and what happens without a quorum.
import { expect, test } from 'vitest';
import { stateOf } from '../../components/etcd/data.ts';
import { restoreMembers } from '../../components/etcd/restore.ts';
import { invariant } from '../../base/sim/invariant.ts';
import { CONFIG_MAPS, ReplicatedCluster } from '../../testing/fixtures/replicated-cluster.ts';

const TIMED_OUT = /^500 etcdserver: request timed out/;

test('the control-plane nodes have no etcd, and writes go on without two of the five members', () => {
  const lab = new ReplicatedCluster({ preset: 'external' });
  expect(
    lab.list('/api/v1/namespaces/kube-system/pods').filter(({ metadata }) => metadata.name.startsWith('etcd')),
  ).toEqual([]);
  lab.cluster.apply({ type: 'kill', process: 'etcd-0' });
  lab.change('switchOff', 'etcd-1');
  lab.run(15);
  expect(['a', 'b', 'c'].map((name) => lab.write(name))).toEqual(['201', '201', '201']);
  lab.deploy('web', 2);
  lab.runUntil(() => lab.readyPods().length === 2, 40);
});

test('a single API server leaves a member that is cut off from the others', () => {
  const lab = new ReplicatedCluster({ etcdMembers: 3 });
  for (const other of ['etcd-1', 'etcd-2']) lab.cluster.parts.kernel.setLink('etcd-0', other, false);
  lab.run(20);
  lab.deploy('web', 2);
  lab.runUntil(() => lab.readyPods().length === 2, 40);
});

test.each([
  { options: { etcdMembers: 3 }, lost: ['etcd-0', 'etcd-2'] },
  { options: { preset: 'stacked' }, lost: ['control-plane', 'control-plane-3'] },
  { options: { preset: 'external' }, lost: ['etcd-0', 'etcd-2', 'etcd-3'] },
])('without $lost requests are refused, pods go on, and nothing is lost or evicted', ({ options, lost }) => {
  const lab = new ReplicatedCluster(options);
  lab.deploy('web', 3);
  lab.runUntil(() => lab.readyPods().length === 3);
  const pods = lab.readyPods();
  expect(lab.write('kept')).toBe('201');
  lab.change('switchOff', ...lost);
  lab.run(25);
  expect(lab.write('refused')).toMatch(TIMED_OUT);
  expect(lab.outcome({ method: 'GET', path: `${CONFIG_MAPS}/kept` })).toMatch(TIMED_OUT);
  expect(lab.outcome({ method: 'GET', path: CONFIG_MAPS })).toMatch(TIMED_OUT);
  expect(lab.outcome({ method: 'GET', path: CONFIG_MAPS, query: { timeout: '1s' } })).toMatch(/^504 Timeout/);
  expect(lab.outcome({ method: 'GET', path: CONFIG_MAPS, query: { resourceVersion: '0' } })).toBe('200');
  expect(lab.outcome({ method: 'GET', path: '/readyz' })).toContain('[-]etcd-readiness failed: reason withheld');
  expect(lab.outcome({ method: 'GET', path: '/livez' })).toContain('[-]etcd failed: reason withheld');
  expect(lab.outcome({ method: 'GET', path: '/livez', query: { exclude: 'etcd' } })).toBe('200');
  const managers = lab.cluster.picture().components.filter(({ name }) => name.startsWith('kube-controller-manager'));
  expect(
    managers.flatMap(({ watches }) => watches),
    'the leader has given up',
  ).toEqual([]);

  lab.run(360);
  const { revision } = lab.cluster;
  lab.change('switchOn', lost[0] ?? '');
  lab.run(70);
  expect(lab.outcome({ method: 'GET', path: `${CONFIG_MAPS}/kept` })).toBe('200');
  const changed = lab.cluster.changesSince(revision).filter(({ object }) => object.startsWith('pods/default/'));
  expect(changed.map(({ object }) => object)).toEqual([]);
  lab.deploy('more', 1);
  lab.runUntil(() => lab.readyPods().length === 4, 60);
  expect(lab.readyPods()).toEqual(expect.arrayContaining([...pods]));
});

test('the API server passes on that etcd has reached its quota, and still answers reads', () => {
  const lab = new ReplicatedCluster({ etcdMembers: 3, etcdQuotaBytes: 2_000_000 });
  const data = { text: 'x'.repeat(900_000) };
  const outcomes = ['a', 'b', 'c'].map((name) =>
    lab.outcome({ method: 'POST', path: CONFIG_MAPS, body: { metadata: { name }, data } }),
  );
  expect([outcomes[0], outcomes[2]]).toEqual(['201', '500 etcdserver: mvcc: database space exceeded']);
  expect(lab.outcome({ method: 'GET', path: `${CONFIG_MAPS}/a` })).toBe('200');
});

test.each([{ etcdMembers: 1 }, { etcdMembers: 3 }])(
  'after a restore of $etcdMembers members, the cache is stale until a restart',
  (options) => {
    const lab = new ReplicatedCluster(options);
    const { kernel, machines } = lab.cluster.parts;
    const backup = stateOf(machines.etcd)?.copy();
    invariant(backup !== undefined, () => 'etcd has no data');
    for (let index = 0; index < 50; index++) lab.write(`later-${index}`);
    for (const { name } of machines.etcd) kernel.kill(name);
    restoreMembers(machines.etcd, backup);
    for (const { name } of machines.etcd) kernel.restart(name);
    lab.run(4);
    const cached = (): string => JSON.stringify(lab.askAll([{ method: 'GET', path: CONFIG_MAPS }]));
    expect(lab.outcome({ method: 'GET', path: `${CONFIG_MAPS}/later-0` })).toMatch(/^404/);
    expect(cached()).toContain('later-0');

    kernel.kill('kube-apiserver');
    kernel.restart('kube-apiserver');
    lab.run(10);
    expect(cached()).not.toContain('later-0');
    lab.deploy('web', 1);
    lab.runUntil(() => lab.readyPods().length === 1, 40);
  },
);
