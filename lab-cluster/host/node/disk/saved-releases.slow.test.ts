// Tests that saved data has the release that its cluster needs.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { runSnapshotCommand } from '../../../cli/etcd-snapshot.ts';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import type { SavedState } from '../../../index.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { readStateFile } from './read-state-file.ts';
import { StateLog } from './state-log.ts';

const root = mkdtempSync(path.join(tmpdir(), 'kubelab-releases-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

test('a cluster of 1.34 saves its upgrade to 1.35 in the same file, and continues as 1.35', async () => {
  const options = { preset: 'kubeadm', workers: 1, addons: true };
  const cluster = bootedCluster(options);
  const file = path.join(root, 'state');
  const log = await StateLog.create(file, { seed: 1, nodes: 1 }, cluster.save() as SavedState);
  const upgrade = `sleep 10; ssh control-plane 'sed -i s/v1.34/v1.35/ /etc/apt/sources.list.d/kubernetes.list && apt-get update &&
    apt-get install -y --allow-change-held-packages kubeadm=1.35.6-1.1 && kubeadm upgrade apply -y v1.35.6'`;
  expect(new ScriptRunner(cluster, {}).run(upgrade, 900_000).output).toContain(
    '[upgrade/kubeconfig] The kubeconfig files',
  );
  await log.append(cluster.save(log.revision) as SavedState);
  log.close();
  const resume = readStateFile(file)?.state as SavedState;
  const { output } = new ScriptRunner(bootedCluster({ ...options, resume }), {}).run('kubectl version');
  expect(output).toContain('Server Version: v1.35.6');
});

test('a snapshot of 1.37 is restored as 1.37, with the etcdctl of its etcd', async () => {
  const source = new ScriptRunner(bootedCluster({ kubernetes: '1.37', workers: 1 }), {});
  source.run('kubectl create configmap kept; etcdctl snapshot save a.db');
  const [file, dir] = [path.join(root, 'a.db'), path.join(root, 'restored')];
  writeFileSync(file, source.run('base64 a.db').output, 'base64');
  expect(
    await runSnapshotCommand(['snapshot', 'restore', file, '--data-dir', dir], { out: () => {}, err: () => {} }),
  ).toBe(0);
  const restored = bootedCluster({
    workers: 1,
    resume: readStateFile(path.join(dir, 'state.jsonl'))?.state ?? expect.fail('nothing was saved'),
  });
  const { output } = new ScriptRunner(restored, {}).run(
    'kubectl get configmap kept -o name; etcdctl version; etcdutl version | head -1',
  );
  expect(output).toBe('configmap/kept\netcdctl version: 3.7.0\nAPI version: 3.7\netcdutl version: 3.7.0\n');
});
