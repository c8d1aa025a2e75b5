// Tests in whole clusters that `kubelab worker` adds and removes a worker, and that a saved cluster keeps the change.
import { expect, test } from 'vitest';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

const NODES = "sleep 10; kubectl get nodes --no-headers | awk '/^node/ { print $1, $2 }'";

test.each(['managed', 'kubeadm'])(
  'with the preset %s, a new worker replaces an old one, also after saving',
  (preset) => {
    const cluster = bootedCluster({ preset, workers: 1, addons: false });
    const script = `kubelab worker remove node-1; kubelab worker add; kubelab worker remove node1; kubelab worker remove node-1; ${NODES}`;
    expect(new ScriptRunner(cluster).run(script).output.split('\n')).toEqual([
      'error: node-1 is the last worker',
      'node-2 joins the cluster. Follow it with: kubectl get nodes --watch',
      'error: no worker is named "node1". Did you mean node-1?',
      'node-1 is gone. Pods that were still on it are deleted within a minute.',
      'node-2 Ready',
      '',
    ]);
    const resume = cluster.save();
    const again = new ScriptRunner(bootedCluster({ preset, workers: 1, addons: false, ...(resume && { resume }) }));
    expect(again.run(`kubelab worker add >/dev/null; ${NODES}`).output).toBe('node-2 Ready\nnode-3 Ready\n');
  },
);
