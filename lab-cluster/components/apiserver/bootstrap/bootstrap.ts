// Creates the objects that every cluster has from the start: four namespaces, two priority classes, and the Service
// `kubernetes` for the API server itself. Models pkg/controlplane/controller/{systemnamespaces,kubernetesservice} and
// pkg/registry/scheduling/rest.
import { endpointSlices } from '../../../api/discovery/endpoint-slice/kind.ts';
import { endpoints } from '../../../api/core/endpoints/kind.ts';
import { namespaces } from '../../../api/core/namespace/kind.ts';
import { priorityClasses, SYSTEM_PRIORITY_CLASSES } from '../../../api/scheduling/priority-class/kind.ts';
import { services } from '../../../api/core/service/kind.ts';
import { type Kind, pathOf } from '../../../api/kind.ts';
import { ownHeaders } from '../../../api/shared/requests/release.ts';
import type { ApiRequest, UserInfo } from '../../../api/shared/requests/request.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import { ensurePolicy } from './ensure-policy.ts';
import { handle } from '../handler.ts';
import { ensureInitialObjects } from './initial-objects.ts';
import type { Server } from '../server-state.ts';

export const SYSTEM_NAMESPACES = ['kube-system', 'kube-public', 'kube-node-lease', 'default'];
const SECURE_PORT = 6443;
const RETRY_MS = 500;
/** EndpointInterval of pkg/controlplane. */
const RECONCILE_US = 10_000_000;

/** The identity with which the server sends requests to itself, like upstream's loopback client. */
export const SELF: UserInfo = { name: 'system:apiserver', groups: ['system:masters'] };

interface Initial {
  readonly metadata: { readonly name: string; readonly labels?: Readonly<Record<string, string>> };
  readonly [field: string]: unknown;
}

/** Creates missing objects. Existing ones stay unchanged, also after a restart. */
export function* bootstrap(server: Server, ctx: Context): Task<void> {
  yield* ensureRoles(server, ctx);
  for (const name of SYSTEM_NAMESPACES) yield* ensure(server, ctx, namespaces, undefined, { metadata: { name } });
  for (const { name, value, description } of SYSTEM_PRIORITY_CLASSES)
    yield* ensure(server, ctx, priorityClasses, undefined, { metadata: { name }, value, description });
  yield* ensureOwnService(server, ctx);
  keepOwnService(server);
  server.bootstrapped = true;
  // No client waits for these objects, so they come last.
  while (!((yield* server.cache.waitUntilFresh(ctx)) && (yield* ensureInitialObjects(server, ctx))))
    yield* sleep(server.sim, RETRY_MS);
}

/** Creates the Service `kubernetes` and its endpoints, which point to this server. */
function* ensureOwnService(server: Server, ctx: Context): Task<void> {
  const port = { name: 'https', port: 443, protocol: 'TCP', targetPort: SECURE_PORT };
  const clusterIP = server.services.ranges.ownAddress;
  const spec = { clusterIP, clusterIPs: [clusterIP], ports: [port], type: 'ClusterIP', sessionAffinity: 'None' };
  const labels = { component: 'apiserver', provider: 'kubernetes' };
  yield* ensure(server, ctx, services, 'default', { metadata: { name: 'kubernetes', labels }, spec });
  const { address } = server.sim.machine;
  const target = { name: 'https', port: SECURE_PORT, protocol: 'TCP' };
  // Tells the mirroring controller to ignore these endpoints, because the server creates their slice itself.
  const skipMirror = { 'endpointslice.kubernetes.io/skip-mirror': 'true' };
  const subsets = [{ addresses: [{ ip: address }], ports: [target] }];
  yield* ensure(server, ctx, endpoints, 'default', { metadata: { name: 'kubernetes', labels: skipMirror }, subsets });
  const slice = {
    metadata: { name: 'kubernetes', labels: { 'kubernetes.io/service-name': 'kubernetes' } },
    addressType: 'IPv4',
    endpoints: [{ addresses: [address], conditions: { ready: true } }],
    ports: [target],
  };
  yield* ensure(server, ctx, endpointSlices, 'default', slice);
}

/**
 * Creates these objects again when one is deleted. Upstream checks every ten seconds. Here only a deletion starts a
 * timer, which ends when upstream would check.
 */
function keepOwnService(server: Server): void {
  const { cache, sim } = server;
  const startUs = sim.clock.nowUs;
  let isPlanned = false;
  const kinds: readonly Kind[] = [services, endpoints, endpointSlices];
  for (const kind of kinds) {
    cache.of(kind).observe(({ object, previous, ctx }) => {
      if (
        object !== undefined ||
        previous?.metadata.name !== 'kubernetes' ||
        previous.metadata.namespace !== 'default' ||
        isPlanned
      )
        return;
      isPlanned = true;
      const waitUs = RECONCILE_US - ((sim.clock.nowUs - startUs) % RECONCILE_US);
      sim.clock.after(waitUs, false, () => {
        isPlanned = false;
        sim.spawn(ensureOwnService(server, ctx));
      });
    });
  }
}

/** Comes first, because all clients wait for the roles. */
function* ensureRoles(server: Server, ctx: Context): Task<void> {
  for (;;) {
    const done =
      (yield* server.cache.waitUntilFresh(ctx)) &&
      (yield* ensurePolicy(server, ctx)).ok &&
      (yield* server.cache.waitUntilFresh(ctx));
    if (done) break;
    yield* sleep(server.sim, RETRY_MS);
  }
  server.rolesReady = true;
}

function* ensure(server: Server, ctx: Context, kind: Kind, namespace: string | undefined, object: Initial): Task<void> {
  for (;;) {
    const { name } = object.metadata;
    const own = { user: SELF, headers: ownHeaders(server.release) } as const;
    const read: ApiRequest = { method: 'GET', path: pathOf(kind, namespace, name), ...own };
    const found = yield* ask(server, ctx, 'get', kind, namespace, name, read);
    if (found === 200) return;
    const body = { apiVersion: kind.apiVersion, kind: kind.kind, ...object };
    const write: ApiRequest = { method: 'POST', path: pathOf(kind, namespace), body, ...own };
    const code = found === 404 ? yield* ask(server, ctx, 'create', kind, namespace, name, write) : found;
    if (code === 201 || code === 409) return;
    yield* sleep(server.sim, RETRY_MS);
  }
}

function* ask(
  server: Server,
  ctx: Context,
  verb: string,
  kind: Kind,
  namespace: string | undefined,
  name: string,
  request: ApiRequest,
): Task<number> {
  const object = `${kind.plural}${namespace === undefined ? '' : `/${namespace}`}/${name}`;
  const span = server.sim.trace.start('serve', ctx, { verb, object });
  const answer = yield* handle(server, request, span);
  server.sim.trace.end(span, answer.end);
  return answer.response.code;
}
