// Tests in whole clusters that control-plane nodes can be added and removed, and when that is refused.
import { expect, test } from 'vitest';
import { invariant } from '../../base/sim/invariant.ts';
import { ReplicatedCluster } from '../../testing/fixtures/replicated-cluster.ts';
import { changeControlPlane } from './control-plane-changes.ts';

function begin({ cluster }: ReplicatedCluster, remove?: string): string {
  return changeControlPlane(cluster.parts, remove, (input) => {
    cluster.apply(input);
    return true;
  }).node;
}

function finish(lab: ReplicatedCluster): void {
  lab.runUntil(() => !lab.cluster.parts.kernel.isRunning('kubeadm'), 60);
  lab.run(12);
}

function controlPlaneNodes(lab: ReplicatedCluster): readonly string[] {
  const hasRole = lab
    .list('/api/v1/nodes')
    .filter(({ metadata }) => 'node-role.kubernetes.io/control-plane' in (metadata.labels ?? {}));
  return hasRole.map(({ metadata }) => metadata.name);
}

function resumed(lab: ReplicatedCluster, preset: string): ReplicatedCluster {
  const resume = lab.cluster.save();
  invariant(resume !== undefined, () => 'nothing was saved');
  return new ReplicatedCluster({ preset, resume });
}

test('a new node joins etcd as a learner, is promoted, and can replace the first node in a saved cluster', () => {
  const lab = new ReplicatedCluster({ preset: 'stacked' });
  lab.write('kept');
  const sinceUs = lab.cluster.nowUs;
  expect(begin(lab)).toBe('control-plane-4');
  expect(() => begin(lab)).toThrow('another control-plane node is being added or removed');
  finish(lab);
  const steps = lab.cluster
    .spans(sinceUs, lab.cluster.nowUs, 10_000, false)
    .filter(({ component }) => component === 'kubeadm');
  expect(steps.filter(({ kind }) => kind === 'sync').map(({ verb }) => verb)).toEqual([
    'memberAdd',
    'add',
    'memberPromote',
  ]);
  expect(lab.apiAddresses()).toEqual(['10.0.0.10', '10.0.0.11', '10.0.0.12', '10.0.0.13']);
  begin(lab, 'control-plane');
  finish(lab);
  expect(lab.apiAddresses()).toEqual(['10.0.0.11', '10.0.0.12', '10.0.0.13']);

  const again = resumed(lab, 'stacked');
  expect(controlPlaneNodes(again)).toEqual(['control-plane-2', 'control-plane-3', 'control-plane-4']);
  // Two of three are a quorum only if the new member votes and the old one is gone.
  again.change('switchOff', 'control-plane-2');
  again.run(15);
  expect(again.write('kept')).toContain('already exists');
  expect(again.write('new')).toBe('201');
});

test('a saved cluster finishes the change that was under way', () => {
  const lab = new ReplicatedCluster({ preset: 'stacked' });
  begin(lab);
  lab.run(0.5);
  const again = resumed(lab, 'stacked');
  finish(again);
  expect(again.apiAddresses()).toHaveLength(4);
  again.change('switchOff', 'control-plane');
  again.run(15);
  expect(again.write('new')).toBe('201');
});

test('a change is refused if it would cost the quorum or the last node, but a dead node can be removed', () => {
  const lab = new ReplicatedCluster({ preset: 'stacked' });
  expect(() => begin(lab, 'node-1')).toThrow('no control-plane node is named "node-1"');
  lab.change('switchOff', 'control-plane-3');
  expect(() => begin(lab)).toThrow('etcd-2 does not. Repair or remove control-plane-3 first');
  expect(() => begin(lab, 'control-plane')).toThrow(
    'without control-plane, etcd would lose its quorum: it needs 2 of 2 members, and has 1',
  );
  lab.change('unplug', 'control-plane-2');
  expect(() => begin(lab, 'control-plane-3')).toThrow('etcd has no quorum: it needs 2 of 3 members, and has 1');
  lab.change('plugIn', 'control-plane-2');
  for (const node of ['control-plane-3', 'control-plane']) {
    begin(lab, node);
    finish(lab);
  }
  expect(() => begin(lab, 'control-plane-2')).toThrow('control-plane-2 is the last control-plane node');
  expect(controlPlaneNodes(lab)).toEqual(['control-plane-2']);
  expect(begin(lab)).toBe('control-plane-3');
  finish(lab);
  lab.deploy('web', 1);
  lab.runUntil(() => lab.readyPods().length === 1 && lab.apiAddresses().length === 2, 40);
});

test('with an external etcd only the API servers change, and other presets refuse', () => {
  const lab = new ReplicatedCluster({ preset: 'external' });
  begin(lab);
  finish(lab);
  begin(lab, 'control-plane-2');
  finish(lab);
  expect(lab.apiAddresses()).toEqual(['10.0.0.10', '10.0.0.12', '10.0.0.13']);
  expect(lab.cluster.parts.machines.etcd).toHaveLength(5);
  expect(() => begin(new ReplicatedCluster({ preset: 'kubeadm' }))).toThrow(
    'Start one with the preset stacked or external',
  );
});
