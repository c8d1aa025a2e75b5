// Tests `kubectl cluster-info dump` in a whole cluster.
import { expect, test } from 'vitest';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';

test('dumps objects and logs, also into files that 1.37 keeps private', () => {
  const runner = new ScriptRunner(bootedCluster({ kubernetes: '1.37', preset: 'kubeadm', workers: 1, addons: true }));
  runner.run('kubectl run a --image=busybox --restart=Never -- echo hello; sleep 20');
  expect(runner.run('kubectl cluster-info dump').stdout).toMatch(
    /"kind": "NodeList".*--service-cluster-ip-range=.*\nhello\n/s,
  );
  expect(runner.run('kubectl cluster-info dump -o name').stdout).toContain('node/node-1');
  const files =
    'kubectl cluster-info dump --namespaces default -o yaml --output-directory d; ls d; stat -c %a d d/nodes.yaml';
  expect(runner.run(files).output).toBe('Cluster info dumped to d\ndefault\nnodes.yaml\n700\n600\n');
  const title = 'logs for container a of pod default/a ====';
  expect(runner.run('cat d/default/a/logs.txt').output).toBe(`==== START ${title}\nhello\n==== END ${title}\n`);
});
