// Tests which cluster `kubelab etcd snapshot restore` makes of the Nodes in a snapshot.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { snapshotFileOf } from '../components/etcd-api/snapshot/saved-snapshot.ts';
import { CONTROL_PLANE_NODES } from '../index.ts';
import { readStateFile } from '../host/node/disk/read-state-file.ts';
import { runSnapshotCommand } from './etcd-snapshot.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-snapshot-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test.each([
  { preset: 'kubeadm', nodes: ['control-plane'] },
  { preset: 'stacked', nodes: ['control-plane-2', 'control-plane-3', 'control-plane-4'] },
  { preset: 'external', nodes: ['control-plane-3'] },
])('restores the preset $preset with the nodes $nodes', async ({ preset, nodes }) => {
  const names = nodes.flatMap((node) => [
    `minions/${node}`,
    ...(preset === 'external' ? [] : [`pods/kube-system/etcd-${node}`]),
  ]);
  const commit = { span: 0, background: true };
  const keys = names.toSorted().map((name, at) => {
    return {
      key: `/registry/${name}`,
      value: 'x',
      createRevision: at + 2,
      modRevision: at + 2,
      version: 1,
      lease: 0,
      commit,
    };
  });
  const [file, dir] = [path.join(folder, `${preset}.db`), path.join(folder, preset)];
  writeFileSync(file, snapshotFileOf({ revision: 10, keys, leases: [] }), 'latin1');
  expect(
    await runSnapshotCommand(['snapshot', 'restore', file, '--data-dir', dir], { out: () => {}, err: () => {} }),
  ).toBe(0);
  expect(readStateFile(path.join(dir, 'state.jsonl'))).toMatchObject({
    preset,
    state: {
      files: {
        [CONTROL_PLANE_NODES]: JSON.stringify({ nodes }),
        'key secret': expect.stringMatching(/^[0-9a-f]{64}$/),
      },
    },
  });
});

test('restores as many workers as a cluster can have, and takes no higher number for a machine', async () => {
  const keys = ['node-5000', 'node-5001', 'node-999'].map((name, at) => {
    const value = { apiVersion: 'v1', kind: 'Node', metadata: { name } };
    const commit = { span: 0, background: true };
    return {
      key: `/registry/minions/${name}`,
      value,
      createRevision: at + 2,
      modRevision: at + 2,
      version: 1,
      lease: 0,
      commit,
    };
  });
  const [file, dir] = [path.join(folder, 'large.db'), path.join(folder, 'large')];
  writeFileSync(file, snapshotFileOf({ revision: 10, keys, leases: [] }), 'latin1');
  expect(
    await runSnapshotCommand(['snapshot', 'restore', file, '--data-dir', dir], { out: () => {}, err: () => {} }),
  ).toBe(0);
  expect(readStateFile(path.join(dir, 'state.jsonl'))).toMatchObject({ nodes: 5000 });
});

test('recognises the preset cka by the names of its nodes', async () => {
  const keys = ['controlplane', 'node01', 'node02'].map((name, at) => {
    const [value, commit] = [
      { apiVersion: 'v1', kind: 'Node', metadata: { name } },
      { span: 0, background: true },
    ];
    return {
      key: `/registry/minions/${name}`,
      value,
      createRevision: at + 2,
      modRevision: at + 2,
      version: 1,
      lease: 0,
      commit,
    };
  });
  const [file, dir] = [path.join(folder, 'cka.db'), path.join(folder, 'cka')];
  writeFileSync(file, snapshotFileOf({ revision: 10, keys, leases: [] }), 'latin1');
  expect(
    await runSnapshotCommand(['snapshot', 'restore', file, '--data-dir', dir], { out: () => {}, err: () => {} }),
  ).toBe(0);
  expect(readStateFile(path.join(dir, 'state.jsonl'))).toMatchObject({ preset: 'cka', nodes: 2 });
});
