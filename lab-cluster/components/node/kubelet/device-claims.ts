// Asks the drivers on the node to prepare the devices of a pod, and withdraws the devices of a driver that has gone.
// Models pkg/kubelet/cm/dra.
// Simplified: a restarted kubelet prepares devices again, and deletes no slices at its start. A pod also ends while its
// driver is absent.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import { namesRequest } from '../../../api/resource/allocation/search.ts';
import { isReservedFor, resourceClaimName, resourceClaimNames } from '../../../api/resource/pod-claims.ts';
import { resourceClaims } from '../../../api/resource/resource-claim/kind.ts';
import { resourceSlices } from '../../../api/resource/resource-slice/kind.ts';
import { allocatedDevices } from '../../../api/resource/types.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import { type DeviceVariables, pluginRegistryOf } from '../devices/plugin-registry.ts';
import type { Kubelet, PodWorker } from './kubelet-state.ts';

interface PreparedDevice {
  readonly claim: string;
  readonly driver: string;
  readonly request: string;
  readonly variables: DeviceVariables;
}

const CHECK_MS = 10_000;
/** An update of the driver takes less time, so its slices stay. */
const WIPE_AFTER_MS = 30_000;
const prepared = new WeakMap<PodWorker, readonly PreparedDevice[]>();

/** Returns why the pod must wait. */
export function* prepareClaims(kubelet: Kubelet, worker: PodWorker, ctx: Context): Task<string | undefined> {
  const devices = prepared.get(worker) ?? (yield* askDrivers(kubelet, worker, ctx));
  if (typeof devices !== 'string') return void prepared.set(worker, devices);
  kubelet.recorder.event(
    ctx,
    worker.pod,
    'Warning',
    'FailedPrepareDynamicResources',
    `Failed to prepare dynamic resources: prepare dynamic resources: ${devices}`,
  );
  return devices;
}

function* askDrivers(
  { sim, client }: Kubelet,
  { pod, key }: PodWorker,
  ctx: Context,
): Task<readonly PreparedDevice[] | string> {
  const { namespace, name, uid } = pod.metadata;
  if (pod.spec.resourceClaims?.some((entry) => resourceClaimName(pod, entry) === undefined) === true)
    return `pod "${key}": ResourceClaim not created yet`;
  const devices: PreparedDevice[] = [];
  for (const claim of resourceClaimNames(pod)) {
    const read = yield* client.get(ctx, resourceClaims, namespace, claim);
    if (!read.ok) return `fetch ResourceClaim ${claim}: ${read.status.message}`;
    if (!isReservedFor(read.value, pod))
      return `pod ${name} (${uid}) is not allowed to use ResourceClaim ${claim} (${read.value.metadata.uid})`;
    for (const device of allocatedDevices(read.value)) {
      const { driver, request } = device;
      const plugin = pluginRegistryOf(sim).plugins.get(driver);
      if (plugin?.isAlive() !== true) return `DRA driver ${driver} is not registered`;
      const variables = plugin.prepare(device, claim);
      if (typeof variables === 'string') return `NodePrepareResources failed for ResourceClaim ${claim}: ${variables}`;
      devices.push({ claim, driver, request, variables });
    }
  }
  return devices;
}

/** A claim stays prepared while another pod on the node uses it. */
export function unprepareClaims({ sim, workers }: Kubelet, worker: PodWorker): void {
  const devices = prepared.get(worker);
  if (devices === undefined) return;
  prepared.delete(worker);
  const neighbours = [...workers.values()].filter(
    ({ pod }) => pod.metadata.namespace === worker.pod.metadata.namespace,
  );
  const inUse = new Set(neighbours.flatMap((other) => prepared.get(other) ?? []).map(({ claim }) => claim));
  for (const [name, plugin] of pluginRegistryOf(sim).plugins) {
    const unused = devices
      .filter(({ claim, driver }) => driver === name && !inUse.has(claim))
      .map(({ claim }) => claim);
    if (plugin.isAlive()) for (const claim of new Set(unused)) plugin.unprepare(claim);
  }
}

/** A container gets only the devices that it names under `resources`. */
export function withDeviceVariables(env: DeviceVariables, worker: PodWorker, container: Container): DeviceVariables {
  const devices = prepared.get(worker);
  if (devices === undefined) return env;
  const { pod } = worker;
  const extended = pod.status.extendedResourceClaimStatus;
  const isNamed = ({ claim, request }: PreparedDevice): boolean | undefined =>
    claim === extended?.resourceClaimName
      ? extended.requestMappings?.some(
          ({ containerName, requestName }) => containerName === container.name && requestName === request,
        )
      : container.resources?.claims?.some(
          (use) =>
            namesRequest([use.request ?? request], request) &&
            pod.spec.resourceClaims?.some(
              (entry) => entry.name === use.name && resourceClaimName(pod, entry) === claim,
            ),
        );
  return new Map([...env, ...devices.filter(isNamed).flatMap(({ variables }) => [...variables])]);
}

export function followDevicePlugins(kubelet: Kubelet): void {
  const { sim } = kubelet;
  const registry = pluginRegistryOf(sim);
  registry.onNew = (driver) =>
    void (sim.isAlive() && sim.clock.after(0, true, () => sim.spawn(wipeWhenGone(kubelet, driver))));
  for (const driver of registry.plugins.keys()) registry.onNew(driver);
}

function* wipeWhenGone({ sim, client, options }: Kubelet, driver: string): Task<void> {
  const { plugins } = pluginRegistryOf(sim);
  const isGone = (): boolean => plugins.get(driver)?.isAlive() !== true;
  const ctx = { span: sim.startedBy.span, background: true };
  for (let goneMs = 0; ; goneMs = isGone() ? goneMs + CHECK_MS : 0) {
    yield* sleep(sim, CHECK_MS, true);
    if (goneMs < WIPE_AFTER_MS || !isGone()) continue;
    const slices = yield* client.list(ctx, resourceSlices, {
      fieldSelector: `spec.nodeName=${options.nodeName},spec.driver=${driver}`,
    });
    if (!slices.ok || !isGone()) continue;
    if (slices.value.items.length === 0) return void plugins.delete(driver);
    for (const { metadata } of slices.value.items) yield* client.delete(ctx, resourceSlices, undefined, metadata.name);
  }
}
