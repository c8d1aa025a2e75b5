// Lists all running API servers in the endpoints of the Service `kubernetes`. Each server keeps a key in etcd that
// expires without it.
// Models pkg/controlplane/reconcilers/lease.go.
import { endpoints } from '../../../api/core/endpoints/kind.ts';
import { endpointSlices } from '../../../api/discovery/endpoint-slice/kind.ts';
import { type Kind, pathOf } from '../../../api/kind.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { ownHeaders } from '../../../api/shared/requests/release.ts';
import { prefixEnd } from '../../etcd/api.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import type { Server } from '../server-state.ts';
import { registryKey } from '../storage/registry-key.ts';

const PREFIX = '/registry/masterleases/';
const TTL_SECONDS = 15;
const INTERVAL_MS = 10_000;
const PORTS = [{ name: 'https', port: 6443, protocol: 'TCP' }];

/** Runs as long as the server. On SIGTERM the server removes its address first. */
export function keepOwnEndpoint(server: Server, life: Context): void {
  const { sim, etcd } = server;
  const key = `${PREFIX}${sim.machine.address}`;
  let isEnding = false;
  function* renew(ctx: Context): Task<void> {
    while (!isEnding) {
      const granted = yield* etcd.leaseGrant(ctx, { op: 'leaseGrant', ttlSeconds: TTL_SECONDS });
      const put =
        granted.ok && !isEnding && ({ type: 'put', key, value: sim.machine.address, lease: granted.value.id } as const);
      if (put && (yield* etcd.txn(ctx, { op: 'txn', compare: [], success: [put] })).ok) yield* reconcile(server, ctx);
      yield* sleep(sim, INTERVAL_MS, true);
    }
  }
  function* leave(ctx: Context): Task<void> {
    isEnding = true;
    if ((yield* etcd.txn(ctx, { op: 'txn', compare: [], success: [{ type: 'delete', key }] })).ok)
      yield* reconcile(server, ctx);
    sim.exit(ctx, 'end');
  }
  sim.spawn(renew({ span: life.span, background: true }));
  sim.onTerminate((ctx) => sim.spawn(leave(ctx)));
}

function* reconcile(server: Server, ctx: Context): Task<void> {
  const listed = yield* server.etcd.range(ctx, { op: 'range', key: PREFIX, end: prefixEnd(PREFIX) });
  if (!listed.ok || listed.value.items.length === 0) return;
  const ips = listed.value.items.map(({ key }) => key.slice(PREFIX.length));
  yield* setField(server, ctx, endpoints, 'subsets', [{ addresses: ips.map((ip) => ({ ip })), ports: PORTS }]);
  const ready = ips.map((ip) => ({ addresses: [ip], conditions: { ready: true } }));
  yield* setField(server, ctx, endpointSlices, 'endpoints', ready);
}

/** After a conflict with another server, the next round repairs the object. */
function* setField(server: Server, ctx: Context, kind: Kind, field: string, value: unknown): Task<void> {
  const present = server.cache.get(kind, registryKey(kind, 'default', 'kubernetes'));
  if (present === undefined || deepEqual(Reflect.get(present, field), value)) return;
  const body = { ...present, [field]: value };
  yield* server.ask(
    { method: 'PUT', path: pathOf(kind, 'default', 'kubernetes'), headers: ownHeaders(server.release), body },
    ctx,
  );
}
