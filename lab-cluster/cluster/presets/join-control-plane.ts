// What kubeadm does for the node of the control plane: it writes the manifests of the static pods, and marks the Node
// with its role.
import { nodes } from '../../api/core/node/kind.ts';
import { ETCD_TOOLS, putProgram } from '../../components/node/runtime/image-files.ts';
import { hasHostFiles, hostFiles } from '../../components/node/pod-volumes.ts';
import { createNetTransport } from '../../components/client/net-transport.ts';
import { createClient } from '../../components/client/rest-client.ts';
import type { Machine } from '../../base/sim/machine.ts';
import type { Sim, Task } from '../../base/sim/sim.ts';
import { sleep } from '../../base/sim/task.ts';
import { filesOf } from '../../unix/files/volume-files.ts';
import { ADMIN } from '../inputs/kubectl-process.ts';
import type { ControlPlaneNode } from './preset.ts';

/** On the machine's disk once its Node has been marked. Users may remove the labels later. */
const MARKED = 'kubeadm/marked';
const RETRY_MS = 200;

/** The files of a saved cluster are there already, with the changes of its users. */
export function writeFiles(machine: Machine, node: ControlPlaneNode, etcd: readonly Machine[]): void {
  if (hasHostFiles(machine)) return;
  const volume = hostFiles(machine);
  const files = filesOf(volume, { nowS: 0 });
  for (const [path, text] of Object.entries(node.files(machine, etcd))) files.writeFile(path, text);
  for (const name of ETCD_TOOLS) putProgram(volume, name, name);
}

/** A kubelet may not set the labels of a role on its own Node. */
export function* markNode(process: Sim, { labels }: ControlPlaneNode): Task<void> {
  const sim = process.child('kubeadm');
  const { disk, name } = sim.machine;
  const client = createClient(sim, createNetTransport(sim), { name: 'kubeadm', user: ADMIN });
  while (!disk.has(MARKED)) {
    const marked = yield* client.patch(
      process.startedBy,
      nodes,
      undefined,
      name,
      { metadata: { labels } },
      'strategic',
    );
    if (marked.ok) disk.set(MARKED, 'yes');
    else yield* sleep(sim, RETRY_MS);
  }
}
