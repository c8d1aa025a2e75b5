// What happens when a Service is written. Addresses and node ports are allocated before it is validated, and each
// address gets an IPAddress. Deleting the Service also deletes its Endpoints.
// Models pkg/registry/core/service/storage/storage.go beginCreate, beginUpdate, afterDelete.
import { endpoints } from '../../../api/core/endpoints/kind.ts';
import type { Service } from '../../../api/core/service/types.ts';
import type { Result } from '../../../api/shared/errors/status.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import type { Claim, StorageHooks } from '../write/storage-hooks.ts';
import type { Server } from '../server-state.ts';
import { registryKey } from '../storage/registry-key.ts';
import { addressesLost, claimAddresses, recordAddresses, releaseAddresses } from './address-records.ts';
import { takeClusterIps } from './cluster-ips.ts';
import { takeNodePorts } from './node-ports.ts';

/**
 * Simplified: upstream keeps all node ports in one bitmap at this key. Here each port that was ever allocated has a key
 * below it.
 */
const NODE_PORT_KEYS = '/registry/ranges/servicenodeports/';

export const serviceHooks: StorageHooks = {
  begin(server: Server, next: Service, previous: Service | undefined, dryRun: boolean): Result<Claim> {
    const taken = server.services.open(dryRun);
    const status = takeClusterIps(next, previous, taken) ?? takeNodePorts(next, previous, taken);
    if (status !== undefined) {
      taken.settle();
      return { ok: false, status };
    }
    const isShared = server.hasPeers && !dryRun && !taken.isEmpty;
    const claim: Claim = {
      isEmpty: taken.isEmpty,
      guard: isShared
        ? { keys: taken.ports.map((port) => `${NODE_PORT_KEYS}${port}`), revision: server.cache.revision }
        : undefined,
      record: (ctx, object) =>
        (isShared ? claimAddresses : recordAddresses)(server, ctx, object, dryRun ? [] : taken.ips),
      withdraw: (ctx) => releaseAddresses(server, ctx, dryRun ? [] : taken.ips),
      settle: () => taken.settle(),
    };
    return { ok: true, value: claim };
  },

  *afterUpdate(server: Server, ctx: Context, before: Service, now: Service): Task<void> {
    yield* recordAddresses(server, ctx, now, addressesLost(now, before));
    yield* releaseAddresses(server, ctx, addressesLost(before, now));
  },

  *afterDelete(server: Server, ctx: Context, last: Service): Task<void> {
    const { namespace, name } = last.metadata;
    // The endpoints controller may be late. Without this, a new Service with the same name would find the old
    // endpoints.
    if (server.cache.get(endpoints, registryKey(endpoints, namespace, name)) !== undefined)
      yield* server.storage.update(ctx, endpoints, namespace, name, (object) => ({ type: 'delete', object }), {
        dryRun: false,
      });
    yield* releaseAddresses(server, ctx, addressesLost(last, undefined));
  },
};
