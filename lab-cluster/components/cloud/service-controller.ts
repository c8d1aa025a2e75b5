// The service controller: creates a load balancer for every Service of type LoadBalancer, and deletes it when it is no
// longer needed.
// Models staging/src/k8s.io/cloud-provider/controllers/service/controller.go.
import { deepEqual } from '../../api/shared/object/equal-and-clone.ts';
import { services } from '../../api/core/service/kind.ts';
import type { Service } from '../../api/core/service/types.ts';
import { EXCLUDE_FROM_BALANCERS } from '../../api/core/node/labels.ts';
import type { KubeNode } from '../../api/core/node/types.ts';
import type { Result } from '../../api/shared/errors/status.ts';
import type { Client } from '../client/client.ts';
import type { EventRecorder } from '../client/event-recorder.ts';
import type { Informer } from '../client/informer-types.ts';
import { done, retry, type Outcome } from '../client/reconcile-loop.ts';
import type { Context, Sim, Task } from '../../base/sim/sim.ts';
import type { BalancerLimits, CloudAnswer, CloudRequest, LoadBalancer, LoadBalancerPort } from './cloud-api.ts';
import { attempted } from '../client/pass-decisions.ts';
import { objectGone } from '../client/routine-decisions.ts';
import {
  balancerCurrent,
  balancerDeleted,
  balancerEnsured,
  balancerMissing,
  balancerRetargeted,
  balancerUnneeded,
  cloudCallFailed,
} from './decisions.ts';

const cleanupFinalizer = 'service.kubernetes.io/load-balancer-cleanup';
const toBeDeletedTaint = 'ToBeDeletedByClusterAutoscaler';
const cloudTimeoutMs = 60_000;

export interface ServiceTools {
  readonly sim: Sim;
  readonly client: Client;
  readonly recorder: EventRecorder;
  readonly services: Informer<Service>;
  readonly nodes: Informer<KubeNode>;
  /** Network address of the provider's API. */
  readonly cloud: string;
  /**
   * Load balancers that this process has already ensured, by service key. So an unchanged Service causes no call to the
   * provider.
   */
  readonly ensured: Map<string, LoadBalancer>;
}

export function* reconcileService(tools: ServiceTools, ctx: Context, key: string): Task<Outcome> {
  const service = tools.services.get(key);
  if (service === undefined) {
    tools.ensured.delete(key);
    return done(objectGone({ kind: 'service', key }));
  }
  const needsBalancer = wantsLoadBalancer(service) && service.metadata.deletionTimestamp === undefined;
  if (needsBalancer) return yield* ensure(tools, ctx, key, service);
  if ((service.metadata.finalizers ?? []).includes(cleanupFinalizer)) return yield* cleanUp(tools, ctx, key, service);
  return done(balancerUnneeded({ key, type: service.spec.type ?? 'ClusterIP' }));
}

/**
 * Addresses of all nodes that can receive traffic from load balancers. Also of nodes that are not ready: the load
 * balancer itself checks their health, and a node without its kubelet may still forward.
 */
function backendNodes(nodes: Informer<KubeNode>): readonly string[] {
  const addresses: string[] = [];
  for (const node of nodes.list()) {
    const address = node.status.addresses?.find((one) => one.type === 'InternalIP')?.address;
    if (!isExcluded(node) && address !== undefined && node.metadata.deletionTimestamp === undefined)
      addresses.push(address);
  }
  return addresses.sort();
}

export function isExcluded({ metadata, spec }: KubeNode): boolean {
  return (
    metadata.labels?.[EXCLUDE_FROM_BALANCERS] !== undefined ||
    (spec.taints ?? []).some((taint) => taint.key === toBeDeletedTaint)
  );
}

/** The fields whose change has an event, by its reason. */
const REPORTED: Readonly<Record<string, (service: Service) => string>> = {
  Type: ({ spec }) => spec.type ?? '',
  LoadBalancerSourceRanges: ({ spec }) => `[${(spec.loadBalancerSourceRanges ?? []).join(' ')}]`,
  LoadbalancerIP: ({ spec }) => spec.loadBalancerIP ?? '',
  ExternalTrafficPolicy: ({ spec }) => spec.externalTrafficPolicy ?? '',
  HealthCheckNodePort: ({ spec }) => String(spec.healthCheckNodePort ?? 0),
};

/** Reports the first field that differs, if the Service has or had a load balancer. Models needsUpdate. */
export function reportChange({ recorder }: ServiceTools, ctx: Context, service: Service, previous: Service): void {
  if (!wantsLoadBalancer(service) && !wantsLoadBalancer(previous)) return;
  const [reason, textOf] = Object.entries(REPORTED).find(([, of]) => of(service) !== of(previous)) ?? [];
  if (reason !== undefined && textOf !== undefined)
    recorder.event(ctx, service, 'Normal', reason, `${textOf(previous)} -> ${textOf(service)}`);
}

export function wantsLoadBalancer(service: Service): boolean {
  return service.spec.type === 'LoadBalancer' && service.spec.loadBalancerClass === undefined;
}

function* ensure(tools: ServiceTools, ctx: Context, key: string, service: Service): Task<Outcome> {
  const { recorder } = tools;
  const name = balancerName(service);
  const ports = portsOf(service);
  const nodes = backendNodes(tools.nodes);
  const limits = limitsOf(service);
  const known = tools.ensured.get(key);
  const seen = { key, nodes: nodes.length };
  if (
    known !== undefined &&
    deepEqual(known.ports, ports) &&
    hasLimits(known, limits) &&
    hasAddress(service, known.ip)
  ) {
    if (deepEqual(known.nodes, nodes)) return done(balancerCurrent(seen));
    return yield* changeNodes(tools, ctx, key, service, { name, nodes });
  }
  recorder.event(ctx, service, 'Normal', 'EnsuringLoadBalancer', 'Ensuring load balancer');
  const withFinalizer = yield* addFinalizer(tools, ctx, service);
  if (!withFinalizer.ok) return retry(withFinalizer.status);
  if (nodes.length === 0)
    recorder.event(ctx, service, 'Warning', 'UnAvailableLoadBalancer', 'There are no available nodes for LoadBalancer');
  const { loadBalancerIP } = service.spec;
  const answer = yield* ask(tools, ctx, {
    do: 'ensure',
    name,
    ports,
    nodes,
    limits,
    ...(loadBalancerIP === undefined ? {} : { ip: loadBalancerIP }),
  });
  if (!answer.ok || answer.loadBalancer === undefined) {
    const message = answer.ok ? 'service status returned by EnsureLoadBalancer is nil' : answer.message;
    recorder.event(
      ctx,
      service,
      'Warning',
      'SyncLoadBalancerFailed',
      `Error syncing load balancer: failed to ensure load balancer: ${message}`,
    );
    return retry(message, balancerMissing(seen));
  }
  const { loadBalancer } = answer;
  const isNew = !hasAddress(withFinalizer.value, loadBalancer.ip);
  const report = balancerEnsured({
    ...seen,
    service: service.metadata.name,
    name,
    ip: loadBalancer.ip,
    nodePort: ports[0]?.nodePort ?? 0,
    isNew,
  });
  if (isNew) {
    const { namespace } = service.metadata;
    const change = { status: { loadBalancer: { ingress: [{ ip: loadBalancer.ip, ipMode: 'VIP' }] } } };
    const patched = yield* tools.client.patch(
      ctx,
      services,
      namespace,
      service.metadata.name,
      change,
      'strategic',
      'status',
    );
    if (!patched.ok) return retry(patched.status, attempted(report));
  }
  tools.ensured.set(key, loadBalancer);
  recorder.event(ctx, service, 'Normal', 'EnsuredLoadBalancer', 'Ensured load balancer');
  return done(report);
}

interface NodeChange {
  readonly name: string;
  readonly nodes: readonly string[];
}

function* changeNodes(
  tools: ServiceTools,
  ctx: Context,
  key: string,
  service: Service,
  { name, nodes }: NodeChange,
): Task<Outcome> {
  const answer = yield* ask(tools, ctx, { do: 'update', name, nodes });
  const report = balancerRetargeted({ key, name, nodes: nodes.length });
  if (!answer.ok || answer.loadBalancer === undefined) {
    tools.ensured.delete(key);
    return retry(answer.ok ? 'the provider returned no load balancer' : answer.message, attempted(report));
  }
  tools.ensured.set(key, answer.loadBalancer);
  tools.recorder.event(ctx, service, 'Normal', 'UpdatedLoadBalancer', 'Updated load balancer with new hosts');
  return done(report);
}

/**
 * The finalizer keeps the Service until its load balancer is deleted. Otherwise no object would record that it still
 * exists.
 */
function* addFinalizer(tools: ServiceTools, ctx: Context, service: Service): Task<Result<Service>> {
  const finalizers = service.metadata.finalizers ?? [];
  if (finalizers.includes(cleanupFinalizer)) return { ok: true, value: service };
  return yield* patchFinalizers(tools, ctx, service, [...finalizers, cleanupFinalizer]);
}

function* cleanUp(tools: ServiceTools, ctx: Context, key: string, service: Service): Task<Outcome> {
  const { recorder } = tools;
  const name = balancerName(service);
  const report = balancerDeleted({
    service: service.metadata.name,
    type: service.metadata.deletionTimestamp === undefined ? service.spec.type : undefined,
    finalizer: cleanupFinalizer,
  });
  recorder.event(ctx, service, 'Normal', 'DeletingLoadBalancer', 'Deleting load balancer');
  const answer = yield* ask(tools, ctx, { do: 'delete', name });
  if (!answer.ok) {
    recorder.event(
      ctx,
      service,
      'Warning',
      'SyncLoadBalancerFailed',
      `Error syncing load balancer: failed to delete load balancer: ${answer.message}`,
    );
    return retry(answer.message, attempted(report));
  }
  tools.ensured.delete(key);
  if (service.metadata.deletionTimestamp === undefined && (service.status.loadBalancer.ingress ?? []).length > 0) {
    const { namespace } = service.metadata;
    const cleared = yield* tools.client.patch(
      ctx,
      services,
      namespace,
      service.metadata.name,
      { status: { loadBalancer: { ingress: null } } },
      'strategic',
      'status',
    );
    if (!cleared.ok && cleared.status.reason !== 'NotFound') return retry(cleared.status, attempted(report));
  }
  const remaining = (service.metadata.finalizers ?? []).filter((finalizer) => finalizer !== cleanupFinalizer);
  const released = yield* patchFinalizers(tools, ctx, service, remaining);
  if (!released.ok && released.status.reason !== 'NotFound') return retry(released.status, attempted(report));
  recorder.event(ctx, service, 'Normal', 'DeletedLoadBalancer', 'Deleted load balancer');
  return done(report);
}

function* patchFinalizers(
  { client }: ServiceTools,
  ctx: Context,
  service: Service,
  finalizers: readonly string[],
): Task<Result<Service>> {
  const { namespace, name, resourceVersion } = service.metadata;
  const change = { metadata: { resourceVersion, finalizers: finalizers.length === 0 ? null : finalizers } };
  // Models servicehelper.PatchService: it patches the status subresource, because the controller may write nothing else
  // of a Service.
  return yield* client.patch(ctx, services, namespace, name, change, 'merge', 'status');
}

function* ask({ sim, cloud }: ServiceTools, ctx: Context, request: CloudRequest): Task<CloudAnswer> {
  const span = sim.trace.start('request', ctx, { object: `load-balancers/${request.name}`, verb: request.do });
  const called = yield* sim.net.call<CloudAnswer>(cloud, request, span, cloudTimeoutMs);
  const answer: CloudAnswer = called.ok
    ? called.value
    : { ok: false, message: `the cloud does not answer: connection ${called.fault}` };
  sim.trace.end(span, answer.ok ? { code: 200 } : { code: called.ok ? 409 : 0, ...cloudCallFailed(answer.message) });
  return answer;
}

function hasAddress(service: Service, ip: string): boolean {
  return service.status.loadBalancer.ingress?.some((ingress) => ingress.ip === ip) ?? false;
}

function limitsOf({ spec }: Service): BalancerLimits {
  const { healthCheckNodePort: healthCheckPort = 0, loadBalancerSourceRanges: ranges = [] } = spec;
  return {
    ...(healthCheckPort === 0 ? {} : { healthCheckPort }),
    ...(ranges.length === 0 ? {} : { sourceRanges: ranges.map((range) => range.trim()) }),
  };
}

function hasLimits(known: LoadBalancer, { healthCheckPort, sourceRanges }: BalancerLimits): boolean {
  return known.healthCheckPort === healthCheckPort && deepEqual(known.sourceRanges, sourceRanges);
}

function portsOf(service: Service): readonly LoadBalancerPort[] {
  return (service.spec.ports ?? []).map(({ port, nodePort = 0, protocol = 'TCP' }) => ({ port, nodePort, protocol }));
}

/**
 * Models cloudprovider.DefaultLoadBalancerName: the name depends on the UID, so it stays the same as long as the
 * Service exists.
 */
function balancerName(service: Service): string {
  return `a${service.metadata.uid.replaceAll('-', '')}`.slice(0, 32);
}
