// Maintains one IPAddress for each address of a Service. It is created before the Service, and deleted after it.
// Models pkg/registry/core/service/ipallocator. Simplified: writes directly into the store, so the fields have no
// owner.
import { type IPAddress, ipAddresses } from '../../../api/networking/ip-address/kind.ts';
import type { Service } from '../../../api/core/service/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Result } from '../../../api/shared/errors/status.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { registryKey } from '../storage/registry-key.ts';
import { RACED } from '../storage/storage.ts';
import type { Server } from '../server-state.ts';

/** Creates the records that the addresses lack. */
export function recordAddresses(
  server: Server,
  ctx: Context,
  object: KubeObject,
  ips: readonly string[],
): Task<Result<undefined>> {
  const missing = ips.filter(
    (ip) => server.cache.get(ipAddresses, registryKey(ipAddresses, undefined, ip)) === undefined,
  );
  return createRecords(server, ctx, object, missing);
}

/** Of several API servers that allocate the same address, only the one that creates its record gets it. */
export function* claimAddresses(
  server: Server,
  ctx: Context,
  object: KubeObject,
  ips: readonly string[],
): Task<Result<undefined>> {
  const created = yield* createRecords(server, ctx, object, ips);
  return !created.ok && created.status.reason === 'Conflict' ? { ok: false, status: RACED } : created;
}

function* createRecords(
  server: Server,
  ctx: Context,
  { metadata }: KubeObject,
  ips: readonly string[],
): Task<Result<undefined>> {
  if (ips.length === 0) return { ok: true, value: undefined };
  const { namespace, name } = metadata;
  const parentRef = { resource: 'services', ...(namespace === undefined ? {} : { namespace }), name };
  const records = ips.map(
    (ip): IPAddress => ({
      apiVersion: 'networking.k8s.io/v1',
      kind: 'IPAddress',
      metadata: {
        name: ip,
        labels: {
          'ipaddress.kubernetes.io/ip-family': 'IPv4',
          'ipaddress.kubernetes.io/managed-by': 'ipallocator.k8s.io',
        },
        uid: server.sim.rng.uuid(),
        resourceVersion: '',
        creationTimestamp: server.sim.clock.timestamp,
      },
      spec: { parentRef },
    }),
  );
  return yield* server.storage.writeMany(ctx, records, []);
}

export function* releaseAddresses(server: Server, ctx: Context, ips: readonly string[]): Task<void> {
  for (const ip of ips)
    yield* server.storage.update(ctx, ipAddresses, undefined, ip, (object) => ({ type: 'delete', object }), {
      dryRun: false,
    });
}

/** The addresses that a Service had before and has lost. `now` is undefined if the Service was deleted. */
export function addressesLost(before: Service, now: Service | undefined): readonly string[] {
  const remaining = now === undefined ? [] : addressesOf(now);
  return addressesOf(before).filter((ip) => !remaining.includes(ip));
}

function addressesOf({ spec }: Service): readonly string[] {
  return (spec.clusterIPs ?? []).filter((ip) => ip !== 'None');
}
