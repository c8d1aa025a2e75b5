// The kubelet plugin of Kubernetes' example driver: it publishes made-up GPUs, and names them in variables of the
// containers that get them.
// Simplified: it ignores the opaque configuration of claims and classes, and reports no health.
import { nodes } from '../../../api/core/node/kind.ts';
import { resourceSlices } from '../../../api/resource/resource-slice/kind.ts';
import type { Device, ResourceSlice } from '../../../api/resource/types.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import { hashText } from '../../../base/text/hash-text.ts';
import type { Client } from '../../client/client.ts';
import { createInformer } from '../../client/informer.ts';
import { done, retry, startReconcileLoop } from '../../client/reconcile-loop.ts';
import { createWorkQueue } from '../../client/work-queue.ts';
import { devicesPublished } from '../decisions.ts';
import type { ComponentContainer } from '../runtime/component-types.ts';
import { registerDevicePlugin } from './plugin-registry.ts';

const REGISTRY = '/var/lib/kubelet/plugins_registry';
const MAX_DEVICES = 128;
/** Only these values of the driver's other settings are simulated. */
const FIXED_SETTINGS = {
  DEVICE_PROFILE: 'gpu',
  GPU_PARTITIONS: '0',
  GPU_ALLOW_MULTIPLE_ALLOCATIONS: 'false',
  GPU_DEVICE_STATUS: 'false',
  BINDING_CONDITIONS: 'false',
};

export function startExampleDriver(sim: Sim, client: Client, container: ComponentContainer): void {
  const [nodeName, count] = [container.variable('NODE_NAME'), container.variable('NUM_DEVICES') || '8'];
  if (nodeName === '' || !/^\d+$/.test(count) || Number(count) > MAX_DEVICES) {
    container.print(
      nodeName === ''
        ? 'Error: Required flag "node-name" not set'
        : `Error: NUM_DEVICES must be a number from 0 to ${MAX_DEVICES}`,
    );
    return void sim.clock.after(0, false, () => container.ended(sim.startedBy, 1));
  }
  for (const [name, simulated] of Object.entries(FIXED_SETTINGS)) {
    const value = container.variable(name) || simulated;
    if (value !== simulated)
      container.print(`kubelab: ${name}=${value} is not simulated, so the driver publishes plain GPUs`);
  }
  const port = Number(container.variable('HEALTHCHECK_PORT'));
  if (port > 0) container.listen([{ address: '0.0.0.0', port, isTls: false, grpcServices: ['', 'liveness'] }]);
  const driver = container.variable('DRIVER_NAME') || 'gpu.example.com';
  const devices = Array.from({ length: Number(count) }, (_, index) => madeUpGpu(nodeName, index));
  if (
    container.mounted(`${container.variable('KUBELET_REGISTRAR_DIRECTORY_PATH') || REGISTRY}/socket`)?.hostPath ===
    `${REGISTRY}/socket`
  ) {
    // Simplified: the log has one line for each call, in our own words.
    registerDevicePlugin(sim, driver, {
      prepare({ device, adminAccess = false }, claim) {
        const index = devices.findIndex(({ name }) => name === device);
        if (index < 0) return `requested GPU is not allocatable: ${device}`;
        container.print(`PrepareResourceClaims: prepared ${device} on ${nodeName} for the claim ${claim}`);
        return new Map([
          [`GPU_DEVICE_${index}`, device],
          ['DRA_ADMIN_ACCESS', `${adminAccess}`],
          ['DRA_RESOURCE_DRIVER_NAME', driver],
          ['KUBERNETES_NODE_NAME', nodeName],
        ]);
      },
      unprepare: (claim) => container.print(`UnprepareResourceClaims: released the devices of the claim ${claim}`),
    });
  } else
    container.print(
      `kubelab: the kubelet cannot find this driver, because the pod does not mount ${REGISTRY} of its node`,
    );
  const spec = { driver, nodeName, pool: { name: nodeName, generation: 1, resourceSliceCount: 1 }, devices };
  const fieldSelector = `spec.driver=${driver},spec.nodeName=${nodeName}`;
  const queue = createWorkQueue(sim, { firstMs: 500, maxMs: 30_000 });
  const informer = createInformer(sim, client, resourceSlices, { fieldSelector });
  informer.handle({
    add: (_, ctx) => queue.add(nodeName, ctx),
    update: (_, __, ctx) => queue.add(nodeName, ctx),
    delete: (_, ctx) => queue.add(nodeName, ctx),
  });
  informer.start();
  queue.add(nodeName, sim.startedBy);
  startReconcileLoop(sim, {
    queue,
    workers: 1,
    nameOf: () => `nodes/${nodeName}`,
    *reconcile(ctx) {
      const failure = yield* publish(client, ctx, spec, fieldSelector);
      if (failure === undefined) return done(devicesPublished({ node: nodeName, count: devices.length }));
      container.print(`processing ResourceSlice objects: ${failure.message}`);
      return retry(failure);
    },
  });
}

function madeUpGpu(nodeName: string, index: number): Device {
  const digits = ['a', 'b', 'c', 'd']
    .map((part) => (hashText(`${part}${index}${nodeName}`) >>> 0).toString(16).padStart(8, '0'))
    .join('');
  const uuid = { string: digits.replace(/(.{8})(.{4})(.{4})(.{4})/, 'gpu-$1-$2-$3-$4-') };
  const attributes = {
    driverVersion: { version: '1.0.0' },
    index: { int: index },
    model: { string: 'LATEST-GPU-MODEL' },
    uuid,
  };
  return { name: `gpu-${index}`, attributes, capacity: { memory: { value: '80Gi' } } };
}

/** Leaves exactly one slice for the node. Returns the error of a request that failed. */
function* publish(
  client: Client,
  ctx: Context,
  spec: ResourceSlice['spec'],
  fieldSelector: string,
): Task<Status | undefined> {
  const { name } = spec.pool;
  const node = yield* client.get(ctx, nodes, undefined, name);
  if (!node.ok) return node.status;
  const found = yield* client.list(ctx, resourceSlices, { fieldSelector });
  if (!found.ok) return found.status;
  const own = found.value.items.find((slice) => slice.spec.pool.name === name);
  for (const { metadata } of found.value.items.filter((slice) => slice !== own))
    yield* client.delete(ctx, resourceSlices, undefined, metadata.name);
  if (deepEqual(own?.spec, spec)) return undefined;
  const { apiVersion, kind } = resourceSlices;
  const ownerReferences = [{ apiVersion: 'v1', kind: 'Node', name, uid: node.value.metadata.uid, controller: true }];
  const written = yield* own === undefined
    ? client.create(ctx, resourceSlices, {
        apiVersion,
        kind,
        metadata: { generateName: `${name}-${spec.driver}-`, ownerReferences },
        spec,
      })
    : client.update(ctx, resourceSlices, { ...own, apiVersion, kind, spec });
  return written.ok ? undefined : written.status;
}
