// Each of several API servers holds a Lease in kube-system that says where it runs, and deletes the expired Leases of
// the others.
// Models the identity lease controller of pkg/controlplane/apiserver, and pkg/controlplane/controller/apiserverleasegc.
// Simplified: a single API server has no such Lease, because its renewals would be a large part of an idle cluster's
// writes.
import { type Lease, leases } from '../../../api/coordination/lease/kind.ts';
import { pathOf } from '../../../api/kind.ts';
import { ownHeaders } from '../../../api/shared/requests/release.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { base32 } from '../../../base/text/base32.ts';
import { sleep } from '../../../base/sim/task.ts';
import { sha256 } from '../../../base/text/digest.ts';
import type { Server } from '../server-state.ts';
import { registryKey } from '../storage/registry-key.ts';

const NAMESPACE = 'kube-system';
const COMPONENT = 'kube-apiserver';
const IDENTITY = 'apiserver.kubernetes.io/identity';
const DURATION_SECONDS = 3600;
const RENEWAL_MS = 10_000;

/** Runs as long as the server. */
export function* keepIdentityLease(server: Server, ctx: Context): Task<void> {
  const { sim, cache } = server;
  const name = leaseName(sim.machine.name);
  const holderIdentity = `${name}_${sim.rng.uuid()}`;
  const labels = { [IDENTITY]: COMPONENT, 'kubernetes.io/hostname': sim.machine.name };
  for (;;) {
    const spec = {
      holderIdentity,
      leaseDurationSeconds: DURATION_SECONDS,
      renewTime: sim.clock.calendar.microTimestamp(sim.clock.nowUs),
    };
    const known = cache.get(leases, registryKey(leases, NAMESPACE, name));
    const body = {
      apiVersion: leases.apiVersion,
      kind: leases.kind,
      metadata: known?.metadata ?? { name, labels },
      spec,
    };
    const path = known === undefined ? pathOf(leases, NAMESPACE) : pathOf(leases, NAMESPACE, name);
    const written = yield* server.ask(
      { method: known === undefined ? 'POST' : 'PUT', path, headers: ownHeaders(server.release), body },
      ctx,
    );
    if (written.code < 300) yield* deleteExpired(server, ctx, name);
    yield* sleep(sim, RENEWAL_MS, true);
  }
}

function* deleteExpired(server: Server, ctx: Context, own: string): Task<void> {
  const { calendar, nowUs } = server.sim.clock;
  const limit = calendar.microTimestamp(nowUs - DURATION_SECONDS * 1_000_000);
  const isExpired = ({ metadata, spec }: Lease): boolean =>
    metadata.labels?.[IDENTITY] === COMPONENT && metadata.name !== own && (spec.renewTime ?? '') < limit;
  for (const { metadata } of server.cache.of(leases).list(NAMESPACE, isExpired))
    yield* server.ask(
      { method: 'DELETE', path: pathOf(leases, NAMESPACE, metadata.name), headers: ownHeaders(server.release) },
      ctx,
    );
}

/** The hash covers each text after its length in two bytes. */
function leaseName(hostname: string): string {
  const hashed = [hostname, COMPONENT].map((text) => `\0${String.fromCharCode(text.length)}${text}`).join('');
  return `apiserver-${base32(sha256(hashed).slice(0, 16)).toLowerCase()}`;
}
