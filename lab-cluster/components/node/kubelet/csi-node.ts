// Writes the storage drivers of a node into its CSINode. Models pkg/volume/csi/nodeinfomanager.
import type { KubeNode } from '../../../api/core/node/types.ts';
import { csiNodes } from '../../../api/storage/csi-node/kind.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { Client } from '../../client/client.ts';
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import type { NodeDriver } from '../storage-driver.ts';

const RETRY_MS = 1_000;

export function* registerDrivers(
  sim: Sim,
  client: Client,
  ctx: Context,
  { metadata: { name, uid } }: KubeNode,
  installed: readonly NodeDriver[],
): Task<void> {
  const drivers = installed.map((driver) => ({
    name: driver.name,
    nodeID: name,
    topologyKeys: driver.topologyKeys,
    allocatable: { count: driver.maxVolumes },
  }));
  const ownerReferences = [{ apiVersion: 'v1', kind: 'Node', name, uid }];
  for (;;) {
    const created = yield* client.create(ctx, csiNodes, {
      apiVersion: 'storage.k8s.io/v1',
      kind: 'CSINode',
      metadata: { name, ownerReferences },
      spec: { drivers },
    });
    if (created.ok) return;
    const known =
      created.status.reason === 'AlreadyExists' ? yield* client.get(ctx, csiNodes, undefined, name) : created;
    if (known.ok) {
      const { spec } = known.value;
      if (deepEqual(spec.drivers ?? [], drivers)) return;
      const updated = yield* client.update(ctx, csiNodes, { ...known.value, spec: { drivers } });
      if (updated.ok) return;
    }
    yield* sleep(sim, RETRY_MS, true);
  }
}
