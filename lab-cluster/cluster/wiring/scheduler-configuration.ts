// Finds the configuration of the cluster's scheduler: a file on the machine of the control plane, or the ConfigMap
// kube-scheduler.
// Simplified: the installer of a real cluster names the file in a flag, and reads no ConfigMap.
import { configMaps } from '../../api/core/config-map/kind.ts';
import { sourceText } from '../../base/text/file-text.ts';
import { createNetTransport } from '../../components/client/net-transport.ts';
import { createClient } from '../../components/client/rest-client.ts';
import { hasHostFiles, hostFiles } from '../../components/node/pod-volumes.ts';
import type { Sim, Task } from '../../base/sim/sim.ts';
import { sleep } from '../../base/sim/task.ts';
import { filesOf } from '../../unix/files/volume-files.ts';
import { ADMIN } from '../inputs/kubectl-process.ts';

const FILE = '/etc/kubernetes/scheduler-config.yaml';
const KEY = 'config.yaml';
const RETRY_MS = 200;

/** Waits until the API server answers. Undefined if there is no configuration. */
export function* schedulerConfiguration(process: Sim): Task<string | undefined> {
  const sim = process.child('installer');
  if (hasHostFiles(sim.machine)) {
    const file = filesOf(hostFiles(sim.machine), { nowS: 0 }).readFile(FILE);
    if (file.ok) return sourceText(file.value);
  }
  const client = createClient(sim, createNetTransport(sim), { name: 'installer', user: ADMIN });
  for (;;) {
    const found = yield* client.get(
      { ...process.startedBy, background: true },
      configMaps,
      'kube-system',
      'kube-scheduler',
    );
    if (found.ok) return found.value.data?.[KEY];
    if (found.status.reason === 'NotFound') return undefined;
    yield* sleep(sim, RETRY_MS, true);
  }
}
