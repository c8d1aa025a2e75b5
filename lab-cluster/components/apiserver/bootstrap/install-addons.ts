// Creates the add-ons in kube-system that the cluster has never had. Users can change and delete them, so each is
// installed only once.
// Simplified: upstream kubeadm or a provider's add-on manager sends these requests.
import { nodes } from '../../../api/core/node/kind.ts';
import type { KubeNode } from '../../../api/core/node/types.ts';
import { kindOf } from '../../../api/registry.ts';
import { pathOf } from '../../../api/kind.ts';
import { userAgentOf } from '../../../api/shared/requests/release.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import type { Server } from '../server-state.ts';
import { registryKey } from '../storage/registry-key.ts';

export interface InstalledAddon {
  readonly name: string;
  readonly objects: readonly {
    readonly apiVersion: string;
    readonly kind: string;
    readonly metadata: { readonly name: string; readonly namespace?: string };
  }[];
}

/** The names of the installed add-ons, on the disk of the control plane. It is saved with the cluster. */
export const ADDON_RECORD = '/etc/kubernetes/addons/installed';
const RETRY_MS = 500;
const MAX_TRIES = 40;

export function* installAddons(server: Server, addons: readonly InstalledAddon[], ctx: Context): Task<void> {
  const { disk } = server.sim.machine;
  // A cluster that was saved before add-ons existed has no storage classes either. This must also run in a new cluster:
  // if its cache lags, the rejected request draws random numbers, and the names and nodes of some seeds depend on that.
  if (addons.length > 0 && !disk.has(ADDON_RECORD))
    for (const object of server.providerObjects) if (!exists(server, object)) yield* create(server, object, ctx);
  for (const addon of addons) {
    const { name } = addon;
    const record = disk.get(ADDON_RECORD);
    const installed = typeof record === 'string' ? record.split(' ') : [];
    if (installed.includes(name)) continue;
    yield* waitForNodes(server);
    for (const object of addon.objects) yield* create(server, object, ctx);
    disk.set(ADDON_RECORD, [...installed, name].join(' '));
  }
}

/**
 * Waits until the nodes take pods, because the scheduler would only try in vain before. So the cluster is ready for its
 * user as fast as one without add-ons. Simplified: kubeadm does not wait.
 */
function* waitForNodes({ cache, sim }: Server): Task<void> {
  for (let tries = 0; tries < MAX_TRIES; tries++) {
    const all = cache.of(nodes).list(undefined, () => true);
    if (all.length > 0 && all.every(isOpen)) return;
    yield* sleep(sim, RETRY_MS, true);
  }
}

/** Whether the node has no taint that comes and goes with its state. */
function isOpen({ spec }: KubeNode): boolean {
  return (spec.taints ?? []).every(({ key }) => !key.startsWith('node.'));
}

function exists({ cache }: Server, { apiVersion, kind: name, metadata }: InstalledAddon['objects'][number]): boolean {
  const kind = kindOf(apiVersion, name);
  return kind !== undefined && cache.get(kind, registryKey(kind, metadata.namespace, metadata.name)) !== undefined;
}

/** An object of the user with the same name stays as it is. */
function* create(server: Server, object: InstalledAddon['objects'][number], ctx: Context): Task<void> {
  const kind = kindOf(object.apiVersion, object.kind);
  if (kind === undefined) return;
  const request = {
    method: 'POST',
    path: pathOf(kind, object.metadata.namespace),
    headers: { 'user-agent': userAgentOf(server.release, 'kubeadm') },
    body: object,
  } as const;
  while ((yield* server.ask(request, ctx)).code >= 500) yield* sleep(server.sim, RETRY_MS);
}
