// The EndpointSlice controller: writes the addresses behind a Service into slices, so that a changed pod updates only
// one slice.
// Models pkg/controller/endpointslice/endpointslice_controller.go.
import { endpointSlices } from '../../../api/discovery/endpoint-slice/kind.ts';
import type { EndpointSlice } from '../../../api/discovery/endpoint-slice/types.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import { nodes } from '../../../api/core/node/kind.ts';
import { services } from '../../../api/core/service/kind.ts';
import type { Service } from '../../../api/core/service/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { done, retry, type Outcome } from '../../client/reconcile-loop.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { controllerReference } from '../shared/adoption.ts';
import { defineController, watchWith, type Tools } from '../define-controller.ts';
import { groupsOf } from './endpointslice-endpoints.ts';
import { planSlices, type SlicePlan } from './endpointslice-plan.ts';
import { isNamespaceTerminating } from '../shared/pod-writes.ts';
import { createServiceMembers, isHeadless, triggerTime, type ServiceMembers } from './service-members.ts';
import {
  addTopologyHints,
  capacityText,
  type CountByZone,
  isOverloaded,
  wantsTopologyHints,
  zoneShares,
} from './topology-hints.ts';
import { attempted } from '../../client/pass-decisions.ts';
import { objectGone, objectLeaving } from '../../client/routine-decisions.ts';
import { nothingSelected, slicesSynced } from './decisions.ts';

interface Memory extends ServiceMembers {
  /** The latest revision that this controller wrote, by Service and slice key. 'deleted' for slices that it removed. */
  readonly written: Map<string, Map<string, number | 'deleted'>>;
  /** The Services with topology hints: how many endpoints serve each zone. */
  readonly hinted: Map<string, CountByZone>;
}

const managedByLabel = 'endpointslice.kubernetes.io/managed-by';
const serviceNameLabel = 'kubernetes.io/service-name';
const headlessLabel = 'service.kubernetes.io/headless';
const triggerAnnotation = 'endpoints.kubernetes.io/last-change-trigger-time';
const managedBy = 'endpointslice-controller.k8s.io';
const zoneLabel = 'topology.kubernetes.io/zone';
const byService = 'service';

export const endpointSliceController = defineController<Memory>({
  name: 'endpointslice-controller',
  eventSource: 'endpoint-slice-controller',
  watches: [
    watchWith(services, (tools: Tools<Memory>) => tools.memory.onService(tools)),
    watchWith(pods, (tools: Tools<Memory>) => tools.memory.onPod(tools)),
    watchWith(nodes, (tools: Tools<Memory>) => ({
      add: (_, ctx) => queueOverloaded(tools, ctx),
      update(node, previous, ctx) {
        if (node.metadata.labels?.[zoneLabel] !== previous.metadata.labels?.[zoneLabel])
          for (const service of tools.informer(services).list()) tools.queue.add(keyOf(service), ctx);
        else if (capacityText(node) !== capacityText(previous)) queueOverloaded(tools, ctx);
      },
      delete: (_, ctx) => queueOverloaded(tools, ctx),
    })),
    watchWith(endpointSlices, ({ memory, queue }: Tools<Memory>) => ({
      update(slice, _, ctx) {
        const ours = memory.written.get(serviceKeyOf(slice))?.get(keyOf(slice));
        // Another client changed one of this controller's slices.
        if (typeof ours === 'number' && Number(slice.metadata.resourceVersion) > ours)
          queue.add(serviceKeyOf(slice), ctx);
      },
      delete(slice, ctx) {
        const own = memory.written.get(serviceKeyOf(slice));
        const ours = own?.get(keyOf(slice));
        own?.delete(keyOf(slice));
        if (ours !== 'deleted' && isOurs(slice)) queue.add(serviceKeyOf(slice), ctx);
      },
    })),
  ],
  memory(tools) {
    tools.informer(endpointSlices).addIndex(byService, (slice) => (isOurs(slice) ? [serviceKeyOf(slice)] : []));
    return { ...createServiceMembers(tools), written: new Map(), hinted: new Map() };
  },
  reconcile,
});

function* reconcile(tools: Tools<Memory>, ctx: Context, key: string): Task<Outcome> {
  const service = tools.informer(services).get(key);
  if (service === undefined) {
    tools.memory.written.delete(key);
    tools.memory.hinted.delete(key);
    return done(objectGone({ kind: 'service', key }));
  }
  const { type, selector } = service.spec;
  if (type === 'ExternalName' || selector === undefined)
    return done(
      nothingSelected({
        service: service.metadata.name,
        externalName: type === 'ExternalName' ? service.spec.externalName : undefined,
      }),
    );
  if (service.metadata.deletionTimestamp !== undefined) return done(objectLeaving({ kind: 'service', key }));
  const present = presentSlices(tools, key);
  if (present === undefined) return retry('EndpointSlice informer cache is out of date');
  const zoneOf = (node: string): string | undefined => tools.informer(nodes).get(node)?.metadata.labels?.[zoneLabel];
  const groups = groupsOf(service, tools.memory.of(key), zoneOf);
  const labels = labelsOf(service);
  const withTopology = wantsTopologyHints(service);
  const isStale = (slice: EndpointSlice): boolean => !deepEqual(slice.metadata.labels, labels);
  const planned = planSlices(present, groups, { isStale, hints: withTopology ? 'keep' : 'replace' });
  const plan = withTopology ? planWithTopology(tools, ctx, service, { planned, present }) : planned;
  if (!withTopology && tools.memory.hinted.delete(key))
    reportHints(tools, ctx, service, 'Topology Aware Hints has been disabled');
  const endpointCount = groups.reduce((sum, group) => sum + group.endpoints.length, 0);
  const problem = yield* carryOut(tools, ctx, service, plan, labels);
  const report = slicesSynced({
    key,
    service: service.metadata.name,
    selector,
    endpoints: endpointCount,
    slices: present.length,
    created: plan.create.length,
    updated: plan.update.length,
    deleted: plan.remove.length,
  });
  if (problem === undefined) return done(report);
  return isNamespaceTerminating(problem) ? done(attempted(report)) : retry(problem, attempted(report));
}

/** Queues the Services whose endpoints get too much traffic now that the nodes have changed. */
function queueOverloaded({ informer, memory, queue }: Tools<Memory>, ctx: Context): void {
  if (memory.hinted.size === 0) return;
  const shares = zoneShares(informer(nodes).list());
  for (const [key, counts] of memory.hinted) if (isOverloaded(counts, shares)) queue.add(key, ctx);
}

interface Planned {
  readonly planned: SlicePlan;
  readonly present: readonly EndpointSlice[];
}

function planWithTopology(
  tools: Tools<Memory>,
  ctx: Context,
  service: Service,
  { planned, present }: Planned,
): SlicePlan {
  const { hinted } = tools.memory;
  const key = keyOf(service);
  const changing = new Set([...planned.update, ...planned.remove].map(({ metadata }) => metadata.name));
  const unchanged = present.filter(({ metadata }) => !changing.has(metadata.name));
  const { plan, result } = addTopologyHints(planned, unchanged, zoneShares(tools.informer(nodes).list()));
  if (typeof result === 'string') {
    hinted.delete(key);
    reportHints(tools, ctx, service, result);
  } else {
    if (!hinted.has(key)) reportHints(tools, ctx, service, 'Topology Aware Hints has been enabled');
    hinted.set(key, result);
  }
  return plan;
}

function reportHints({ recorder }: Tools<Memory>, ctx: Context, service: Service, message: string): void {
  const isEnabled = message.endsWith('enabled');
  const reason = isEnabled ? 'TopologyAwareHintsEnabled' : 'TopologyAwareHintsDisabled';
  recorder.event(ctx, service, isEnabled ? 'Normal' : 'Warning', reason, `${message}, addressType: IPv4`);
}

/** The slices of a Service. Undefined if the informer does not show this controller's last writes yet. */
function presentSlices({ memory, informer }: Tools<Memory>, key: string): readonly EndpointSlice[] | undefined {
  const written = memory.written.get(key);
  for (const [sliceKey, revision] of written ?? []) {
    if (revision === 'deleted') continue;
    const slice = informer(endpointSlices).get(sliceKey);
    if (slice === undefined || Number(slice.metadata.resourceVersion) < revision) return undefined;
  }
  const shown = informer(endpointSlices).byIndex(byService, key);
  return shown.filter(
    (slice) => written?.get(keyOf(slice)) !== 'deleted' && slice.metadata.deletionTimestamp === undefined,
  );
}

function* carryOut(
  tools: Tools<Memory>,
  ctx: Context,
  service: Service,
  plan: SlicePlan,
  labels: Readonly<Record<string, string>>,
): Task<Status | undefined> {
  const { client, memory } = tools;
  const annotations = { [triggerAnnotation]: triggerTime(service, memory.of(keyOf(service))) };
  const { namespace = '', name } = service.metadata;
  const written = memory.written.get(keyOf(service)) ?? new Map<string, number | 'deleted'>();
  memory.written.set(keyOf(service), written);
  for (const { ports, endpoints } of plan.create) {
    const created = yield* client.create(ctx, endpointSlices, {
      apiVersion: 'discovery.k8s.io/v1',
      kind: 'EndpointSlice',
      metadata: {
        generateName: `${name}-`,
        namespace,
        labels,
        annotations,
        ownerReferences: [controllerReference(service)],
      },
      addressType: 'IPv4',
      endpoints,
      ports,
    });
    if (!created.ok) return created.status;
    written.set(keyOf(created.value), Number(created.value.metadata.resourceVersion));
  }
  for (const slice of plan.update) {
    const metadata = { ...slice.metadata, labels, annotations: { ...slice.metadata.annotations, ...annotations } };
    const updated = yield* client.update(ctx, endpointSlices, { ...slice, metadata });
    if (!updated.ok) return updated.status;
    written.set(keyOf(updated.value), Number(updated.value.metadata.resourceVersion));
  }
  for (const slice of plan.remove) {
    const deleted = yield* client.delete(ctx, endpointSlices, namespace, slice.metadata.name);
    if (!deleted.ok && deleted.status.reason !== 'NotFound') return deleted.status;
    written.set(keyOf(slice), 'deleted');
  }
  return undefined;
}

function labelsOf(service: Service): Readonly<Record<string, string>> {
  const { [headlessLabel]: _, [managedByLabel]: __, [serviceNameLabel]: ___, ...own } = service.metadata.labels ?? {};
  return {
    ...own,
    [managedByLabel]: managedBy,
    [serviceNameLabel]: service.metadata.name,
    ...(isHeadless(service) ? { [headlessLabel]: '' } : {}),
  };
}

function isOurs(slice: EndpointSlice): boolean {
  return slice.metadata.labels?.[managedByLabel] === managedBy;
}

function serviceKeyOf(slice: EndpointSlice): string {
  return `${slice.metadata.namespace}/${slice.metadata.labels?.[serviceNameLabel] ?? ''}`;
}
