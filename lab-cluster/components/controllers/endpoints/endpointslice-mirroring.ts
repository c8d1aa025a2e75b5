// The EndpointSlice mirroring controller: copies the addresses that users write into Endpoints to EndpointSlices, which
// kube-proxy and the DNS server read. It leaves Services with a selector to the EndpointSlice controller.
// Models pkg/controller/endpointslicemirroring.
import {
  type EndpointAddress,
  endpoints,
  type Endpoints,
  type EndpointSubset,
} from '../../../api/core/endpoints/kind.ts';
import { services } from '../../../api/core/service/kind.ts';
import { endpointSlices } from '../../../api/discovery/endpoint-slice/kind.ts';
import type { Endpoint, EndpointSlice } from '../../../api/discovery/endpoint-slice/types.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { keyOf, type KubeObject } from '../../../api/shared/object/object.ts';
import { done, retry, type Outcome } from '../../client/reconcile-loop.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { controllerReference } from '../shared/adoption.ts';
import { defineController, watchWith, type Tools } from '../define-controller.ts';
import { planSlices, type PortGroup } from './endpointslice-plan.ts';
import { isNamespaceTerminating } from '../shared/pod-writes.ts';
import { attempted } from '../../client/pass-decisions.ts';
import { nothingToDo } from '../../client/routine-decisions.ts';
import { endpointsMirrored, mirrorsDeleted } from './decisions.ts';

const MANAGED_BY = 'endpointslicemirroring-controller.k8s.io';
const managedByLabel = 'endpointslice.kubernetes.io/managed-by';
const serviceNameLabel = 'kubernetes.io/service-name';
const skipLabel = 'endpointslice.kubernetes.io/skip-mirror';
const leaderAnnotation = 'control-plane.alpha.kubernetes.io/leader';
/** Annotations of the Endpoints that say nothing about the slices. */
const ownAnnotations = [
  'endpoints.kubernetes.io/last-change-trigger-time',
  'kubectl.kubernetes.io/last-applied-configuration',
];
/** --mirroring-max-endpoints-per-subset */
const addressesMost = 1_000;
const byService = 'mirrored-service';

export const endpointSliceMirroringController = defineController({
  name: 'endpointslicemirroring-controller',
  eventSource: 'endpoint-slice-mirroring-controller',
  watches: [watchWith(endpoints, changed), watchWith(services, changed), watchWith(endpointSlices, sliceHandlers)],
  memory(tools) {
    tools.informer(endpointSlices).addIndex(byService, (slice) => (isMirror(slice) ? [serviceKeyOf(slice)] : []));
    return undefined;
  },
  reconcile,
});

/** Most Endpoints belong to a Service with a selector, and need no pass. */
function changed(tools: Tools) {
  const see = (object: KubeObject, ctx: Context): void => {
    const key = keyOf(object);
    if (tools.informer(services).get(key)?.spec.selector === undefined || mirrorsOf(tools, key).length > 0)
      tools.queue.add(key, ctx);
  };
  return { add: see, update: (object: KubeObject, _: KubeObject, ctx: Context): void => see(object, ctx), delete: see };
}

/** Restores a slice that another client deleted or changed. */
function sliceHandlers({ queue }: Tools) {
  const see = (slice: EndpointSlice, ctx: Context): void => {
    if (isMirror(slice)) queue.add(serviceKeyOf(slice), ctx);
  };
  return { update: (slice: EndpointSlice, _: EndpointSlice, ctx: Context): void => see(slice, ctx), delete: see };
}

function isMirror({ metadata: { labels = {} } }: EndpointSlice): boolean {
  return labels[managedByLabel] === MANAGED_BY;
}

function serviceKeyOf({ metadata: { namespace, labels = {} } }: EndpointSlice): string {
  return `${namespace}/${labels[serviceNameLabel] ?? ''}`;
}

function mirrorsOf({ informer }: Tools, key: string): readonly EndpointSlice[] {
  return informer(endpointSlices).byIndex(byService, key);
}

function* reconcile(tools: Tools, ctx: Context, key: string): Task<Outcome> {
  const source = tools.informer(endpoints).get(key);
  const service = tools.informer(services).get(key);
  const present = mirrorsOf(tools, key);
  const isMirrored =
    source !== undefined && isWanted(source) && service !== undefined && service.spec.selector === undefined;
  const groups = isMirrored ? (source.subsets ?? []).map(groupOf) : [];
  const count = groups.reduce((sum, group) => sum + group.endpoints.length, 0);
  if (!isMirrored || count === 0) {
    const report = present.length === 0 ? nothingToDo : mirrorsDeleted({ key, slices: present.length });
    const problem = yield* remove(tools, ctx, present);
    return problem === undefined ? done(report) : retry(problem, attempted(report));
  }
  reportSkipped(tools, ctx, source);
  const report = endpointsMirrored({ key, addresses: count });
  for (const addressType of ['IPv4', 'IPv6'] as const) {
    const problem = yield* write(tools, ctx, source, { addressType, groups, present });
    if (problem !== undefined && !isNamespaceTerminating(problem)) return retry(problem, attempted(report));
  }
  return done(report);
}

function isWanted({ metadata: { labels = {}, annotations = {} } }: Endpoints): boolean {
  return labels[skipLabel] !== 'true' && annotations[leaderAnnotation] === undefined;
}

function groupOf({ addresses = [], notReadyAddresses = [], ports = [] }: EndpointSubset): PortGroup {
  const all = [
    ...addresses.map((address) => endpointOf(address, true)),
    ...notReadyAddresses.map((address) => endpointOf(address, false)),
  ];
  return {
    ports: ports.map(({ name = '', port, protocol = 'TCP', ...rest }) => ({ name, port, protocol, ...rest })),
    endpoints: all.slice(0, addressesMost),
  };
}

function endpointOf({ ip, hostname, nodeName, targetRef }: EndpointAddress, ready: boolean): Endpoint {
  return {
    addresses: [ip],
    conditions: { ready },
    ...(hostname === undefined ? {} : { hostname }),
    ...(nodeName === undefined ? {} : { nodeName }),
    ...(targetRef === undefined ? {} : { targetRef }),
  };
}

function reportSkipped({ recorder }: Tools, ctx: Context, source: Endpoints): void {
  const sizes = (source.subsets ?? []).map(
    ({ addresses = [], notReadyAddresses = [] }) => addresses.length + notReadyAddresses.length,
  );
  const skipped = sizes.reduce((sum, size) => sum + Math.max(0, size - addressesMost), 0);
  if (skipped === 0) return;
  const limit = `A max of ${addressesMost} addresses can be mirrored to EndpointSlices per Endpoints subset.`;
  recorder.event(ctx, source, 'Warning', 'TooManyAddressesToMirror', `${limit} ${skipped} addresses were skipped`);
}

interface Mirrored {
  readonly addressType: 'IPv4' | 'IPv6';
  readonly groups: readonly PortGroup[];
  readonly present: readonly EndpointSlice[];
}

function* write(
  tools: Tools,
  ctx: Context,
  source: Endpoints,
  { addressType, groups, present }: Mirrored,
): Task<Status | undefined> {
  const { client } = tools;
  const { name, namespace = '' } = source.metadata;
  const labels = { ...source.metadata.labels, [serviceNameLabel]: name, [managedByLabel]: MANAGED_BY };
  const annotations = Object.fromEntries(
    Object.entries(source.metadata.annotations ?? {}).filter(([annotation]) => !ownAnnotations.includes(annotation)),
  );
  const isOfType = ({ addresses }: Endpoint): boolean =>
    (addresses[0] ?? '').includes(':') === (addressType === 'IPv6');
  const wanted = groups
    .map((group) => ({ ...group, endpoints: group.endpoints.filter(isOfType) }))
    .filter((group) => group.endpoints.length > 0);
  const slices = present.filter((slice) => slice.addressType === addressType);
  if (wanted.length === 0) return yield* remove(tools, ctx, slices);
  const isStale = ({ metadata }: EndpointSlice): boolean =>
    !deepEqual(metadata.labels, labels) || !deepEqual(metadata.annotations ?? {}, annotations);
  const plan = planSlices(slices, wanted, { isStale, hints: 'replace' });
  for (const slice of plan.create) {
    const metadata = {
      generateName: `${name}-`,
      namespace,
      labels,
      annotations,
      ownerReferences: [controllerReference(source)],
    };
    const draft = {
      apiVersion: 'discovery.k8s.io/v1',
      kind: 'EndpointSlice',
      metadata,
      addressType,
      ...slice,
    } as const;
    const created = yield* client.create(ctx, endpointSlices, draft);
    if (!created.ok) return created.status;
  }
  for (const slice of plan.update) {
    const updated = yield* client.update(ctx, endpointSlices, {
      ...slice,
      metadata: { ...slice.metadata, labels, annotations },
    });
    if (!updated.ok) return updated.status;
  }
  return yield* remove(tools, ctx, plan.remove);
}

function* remove({ client }: Tools, ctx: Context, slices: readonly EndpointSlice[]): Task<Status | undefined> {
  for (const { metadata } of slices) {
    const deleted = yield* client.delete(ctx, endpointSlices, metadata.namespace, metadata.name);
    if (!deleted.ok && deleted.status.reason !== 'NotFound') return deleted.status;
  }
  return undefined;
}
