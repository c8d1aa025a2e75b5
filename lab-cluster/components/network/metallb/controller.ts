// MetalLB's controller: gives each Service of type LoadBalancer an address of a pool. The speakers announce it.
// Models controller/{main,service}.go of MetalLB.
import { services } from '../../../api/core/service/kind.ts';
import type { Service } from '../../../api/core/service/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { done, type Outcome, retry, startReconcileLoop } from '../../client/reconcile-loop.ts';
import { createWorkQueue, type WorkQueue } from '../../client/work-queue.ts';
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import { type Allocated, Allocator, type Demand } from './allocator.ts';
import type { MetalLbConfig } from './config.ts';
import { type ConfigReader, followConfig } from './follow-config.ts';
import { createMemberSecret } from './member-secret.ts';
import { createTools, isOfOwnClass, type MetalLbOptions, type MetalLbTools } from './program.ts';
import { poolProblem, type Resource } from './resources.ts';
import { addressAssigned, type Assignment } from './decisions.ts';
import { objectGone } from '../../client/routine-decisions.ts';

const POOL_WEBHOOK = '/validate-metallb-io-v1beta1-ipaddresspool';

interface State extends MetalLbTools {
  readonly allocator: Allocator;
  readonly queue: WorkQueue;
  /** Without a configuration, the controller does nothing. */
  isConfigured: boolean;
}

export function startMetalLbController(sim: Sim, options: MetalLbOptions): void {
  const tools = createTools(sim, 'metallb-controller', options);
  const state: State = { ...tools, allocator: new Allocator(), queue: createWorkQueue(sim), isConfigured: false };
  const known = tools.informers.informer(services);
  const enqueueAll = (ctx: Context): void => {
    for (const service of known.list()) state.queue.add(keyOf(service), ctx);
  };
  known.handle({
    add: (service, ctx) => state.queue.add(keyOf(service), ctx),
    update: (service, _, ctx) => state.queue.add(keyOf(service), ctx),
    // Another Service may wait for its address.
    delete: (service, ctx) => {
      if (state.allocator.release(keyOf(service))) enqueueAll(ctx);
    },
  });
  const take: ConfigReader['take'] = (config, ctx, source) => {
    if (setConfig(state, config, source)) enqueueAll(ctx);
  };
  const secret = options.variable('METALLB_ML_SECRET_NAME');
  const names = { namespace: options.namespace, secret, deployment: options.variable('METALLB_DEPLOYMENT') };
  if (secret !== '') sim.spawn(createMemberSecret(tools, sim.startedBy, names));
  const run = function* (): Task<void> {
    const listed = yield* followConfig(tools, { namespace: options.namespace, kinds: [], take });
    options.checkReviews((path, pool) =>
      path === POOL_WEBHOOK ? poolProblem(pool as Resource, listed, options.namespace) : undefined,
    );
    tools.log('info', { event: 'stateSynced', msg: 'controller synced, can allocate IPs now' });
    keepAddresses(state);
    const reconcile = (ctx: Context, key: string): Task<Outcome> => assignAddress(state, ctx, key);
    startReconcileLoop(sim, { queue: state.queue, workers: 1, nameOf: (key) => `services/${key}`, reconcile });
  };
  sim.spawn(run());
}

function setConfig(state: State, { pools }: MetalLbConfig, source: 'configMap' | 'resources'): boolean {
  const problem = state.allocator.setPools(pools, { reassigns: source === 'resources' });
  if (problem !== undefined)
    state.log('error', { op: 'setConfig', error: problem, msg: 'applying new configuration failed' });
  else state.isConfigured = true;
  return problem === undefined;
}

/** Before it gives new addresses, it must know those that it gave before its start. */
function keepAddresses(state: State): void {
  const { allocator, informers } = state;
  for (const service of informers.informer(services).list()) {
    const ip = addressOf(service);
    if (service.spec.type === 'LoadBalancer' && ip !== undefined && isOfOwnClass(service, state))
      allocator.assign(demandOf(service), ip);
  }
}

function* assignAddress(state: State, ctx: Context, key: string): Task<Outcome> {
  const { allocator, informers, recorder } = state;
  const service = informers.informer(services).get(key);
  if (service === undefined) return done(objectGone({ kind: 'service', key }));
  if (service.spec.type === 'LoadBalancer' && !isOfOwnClass(service, state))
    return done(addressAssigned({ type: 'foreign', key, className: service.spec.loadBalancerClass }));
  if (!state.isConfigured)
    return done(
      addressAssigned({
        type: 'unconfigured',
        key,
        isWanted: service.spec.type === 'LoadBalancer' && addressOf(service) === undefined,
      }),
    );
  if (service.spec.type !== 'LoadBalancer') {
    const report: Assignment = { type: 'unneeded', key, serviceType: service.spec.type ?? 'ClusterIP' };
    return allocator.release(key) && addressOf(service) !== undefined
      ? yield* write(state, ctx, service, undefined, report)
      : done(addressAssigned(report));
  }
  const present = addressOf(service);
  if (present !== undefined && isStillRight(allocator, service, present))
    return done(addressAssigned({ type: 'kept', key, ip: present }));
  allocator.release(key);
  const given = allocate(allocator, service);
  if (!given.ok) {
    state.log('error', { op: 'allocateIPs', error: given.problem, service: key, msg: 'IP allocation failed' });
    recorder.event(ctx, service, 'Warning', 'AllocationFailed', `Failed to allocate IP for "${key}": ${given.problem}`);
    const report: Assignment = { type: 'failed', key, error: given.problem };
    return present === undefined ? done(addressAssigned(report)) : yield* write(state, ctx, service, undefined, report);
  }
  const { ip } = given;
  state.log('info', { event: 'ipAllocated', ip: [ip], service: key, msg: 'IP address assigned by controller' });
  recorder.event(ctx, service, 'Normal', 'IPAllocated', `Assigned IP ["${ip}"]`);
  const pool = allocator.poolOf(ip)?.name ?? '';
  return yield* write(state, ctx, service, ip, { type: 'given', key, ip, pool });
}

function* write(
  { client }: State,
  ctx: Context,
  service: Service,
  ip: string | undefined,
  report: Assignment,
): Task<Outcome> {
  const loadBalancer = ip === undefined ? {} : { ingress: [{ ip }] };
  const written = yield* client.updateStatus(ctx, services, {
    ...service,
    status: { ...service.status, loadBalancer },
  });
  return written.ok
    ? done(addressAssigned({ ...report, isWritten: true }))
    : retry(written.status, addressAssigned(report));
}

/** The configuration or the wishes of the Service may have changed. */
function isStillRight(allocator: Allocator, service: Service, ip: string): boolean {
  const { pool, address } = wishesOf(service);
  if (pool !== undefined && allocator.poolOf(ip)?.name !== pool) return false;
  return (address === undefined || address === ip) && allocator.assign(demandOf(service), ip) === undefined;
}

function allocate(allocator: Allocator, service: Service): Allocated {
  const demand = demandOf(service);
  const { pool, address } = wishesOf(service);
  if (address === undefined) return allocator.allocate(demand, pool);
  if (annotationOf(service, 'loadBalancerIPs') !== '' && service.spec.loadBalancerIP)
    return { ok: false, problem: 'service can not have both metallb.io/loadBalancerIPs and svc.Spec.LoadBalancerIP' };
  const ownPool = allocator.poolOf(address)?.name;
  if (pool !== undefined && ownPool !== undefined && ownPool !== pool)
    return {
      ok: false,
      problem: `requested loadBalancer IP(s) ["${address}"] is not compatible with requested address pool ${pool}`,
    };
  const problem = allocator.assign(demand, address);
  return problem === undefined ? { ok: true, ip: address } : { ok: false, problem };
}

function wishesOf(service: Service): { readonly pool: string | undefined; readonly address: string | undefined } {
  const address = annotationOf(service, 'loadBalancerIPs').trim() || service.spec.loadBalancerIP || undefined;
  return { pool: annotationOf(service, 'address-pool') || undefined, address };
}

/** Versions before v0.14.9 have only the second prefix. */
function annotationOf({ metadata: { annotations = {} } }: Service, name: string): string {
  return annotations[`metallb.io/${name}`] ?? annotations[`metallb.universe.tf/${name}`] ?? '';
}

function demandOf(service: Service): Demand {
  const { spec, metadata } = service;
  return {
    service: keyOf(service),
    labels: metadata.labels,
    ports: (spec.ports ?? []).map(({ port, protocol = 'TCP' }) => `${protocol.toLowerCase()}/${port}`),
    sharingKey: annotationOf(service, 'allow-shared-ip'),
    backendKey: spec.externalTrafficPolicy === 'Local' ? JSON.stringify(spec.selector ?? {}) : 'cluster',
  };
}

function addressOf({ status }: Service): string | undefined {
  return status.loadBalancer.ingress?.[0]?.ip;
}
