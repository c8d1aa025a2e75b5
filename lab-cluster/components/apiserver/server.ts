// The API server as a process. Every component reaches the stored state through it. It keeps no state of its own, but
// reads everything from etcd.
import { builtInCatalogOf } from '../../api/catalog.ts';
import type { ApiRequest, ApiResponse, StreamFrame } from '../../api/shared/requests/request.ts';
import type { ClientMessage, ServerMessage } from '../../api/shared/requests/session.ts';
import { kinds } from '../../api/registry.ts';
import { apiServices } from '../../api/apiregistration/api-service/kind.ts';
import { ipAddresses } from '../../api/networking/ip-address/kind.ts';
import { services } from '../../api/core/service/kind.ts';
import { tokenKey } from '../../api/core/service-account/token.ts';
import { serviceCidrs } from '../../api/networking/service-cidr/kind.ts';
import { isStored } from '../../api/stored-version.ts';
import { noteUse } from '../../api/unused-kinds.ts';
import type { Machine } from '../../base/sim/machine.ts';
import type { Context, Exchange, Micros, Sim, Task } from '../../base/sim/sim.ts';
import { PluginChain } from './admission/plugin-chain.ts';
import { Auditor } from './audit/audit.ts';
import type { AuditLog } from './audit/audit-record.ts';
import { Authorizers } from './authz/authorize.ts';
import { keepAvailability } from './aggregation/availability.ts';
import { Remotes } from './aggregation/remotes.ts';
import { keepAuthenticationMap } from './bootstrap/authentication-map.ts';
import { bootstrap, SELF } from './bootstrap/bootstrap.ts';
import { keepIdentityLease } from './bootstrap/identity-lease.ts';
import { keepOwnEndpoint } from './bootstrap/own-endpoint.ts';
import { installAddons, type InstalledAddon } from './bootstrap/install-addons.ts';
import { runCompactor } from './storage/compactor.ts';
import { EtcdClient, type EtcdEndpoints } from './storage/etcd-client.ts';
import { handle } from './handler.ts';
import type { FrameSink } from './storage/resource-cache.ts';
import { Metrics } from './monitoring/metrics.ts';
import type { Answer } from './rest/read.ts';
import { route, type Route } from './request/route.ts';
import type { Server } from './server-state.ts';
import { ServiceAllocator } from './services/allocator.ts';
import type { InitialObject } from './bootstrap/initial-fairness.ts';
import { noOutbound, type Outbound } from './subresources/outbound.ts';
import { Storage } from './storage/storage.ts';
import { TokenAuthority } from './authn/tokens.ts';
import { WatchCache } from './storage/watch-cache.ts';
import { convertObjects } from './webhooks/conversion.ts';
import { type Dial, noDial } from './webhooks/dial.ts';
import { HookIndex } from './webhooks/hook-index.ts';
import { Siblings } from './write/siblings.ts';
import { keepDefinitions } from './custom/lifecycle.ts';
import { CustomVersions } from './custom/versions.ts';
import { type ServerSettings, USUAL_SETTINGS } from './server-settings.ts';
import { Encryption } from './storage/encryption.ts';
import { DEFAULT_POD_LIMIT } from './write/pod-limit.ts';
import { serverReady } from './decisions.ts';

export interface ApiServerOptions {
  readonly etcd: EtcdEndpoints;
  /** Whether other API servers use the same etcd. */
  readonly hasPeers?: boolean;
  /** The address to listen on. `kube-apiserver:6443` by default. */
  readonly address?: string;
  /** Gets an event for every request, as long as it has a listener. */
  readonly audit?: AuditLog;
  /** Without it, the server reaches no pods. */
  readonly outbound?: Outbound;
  /** Without it, the server reaches no webhooks and no aggregated servers. */
  readonly dial?: Dial;
  /** Returns the PEM certificate that aggregated servers get for verifying clients. Upstream has --client-ca-file. */
  readonly clientAuthority?: () => string;
  /** The keys for tokens and for the front proxy follow from it. Without it, they can be guessed. */
  readonly keySecret?: string | undefined;
  /** Objects that a new cluster has from its provider. */
  readonly providerObjects?: readonly InitialObject[];
  readonly settings?: ServerSettings | undefined;
  /** The tag of its image, if it runs in a pod. */
  readonly release?: string;
  /** Whether a client finds the port open. Without it, all do. */
  readonly isOpenTo?: ((client: Machine) => boolean) | undefined;
  /** What runs in kube-system. */
  readonly addons?: readonly InstalledAddon[];
  /** Without it, or with 0, old revisions are never compacted. */
  readonly compactionIntervalUs?: Micros;
  readonly podLimit?: number | undefined;
}

const DEFAULT_ADDRESS = 'kube-apiserver:6443';
/** How long the server works on a request. Reads take less time, because they come from memory. */
const READ_BASE_US = 250;
const READ_JITTER_US = 250;
const WRITE_BASE_US = 900;
const WRITE_JITTER_US = 800;

export function startApiServer(sim: Sim, options: ApiServerOptions): Server {
  const metrics = new Metrics(sim.clock.calendar.dateUs(sim.clock.nowUs) / 1_000_000);
  const etcd = new EtcdClient(sim, options.etcd, metrics);
  const cache = new WatchCache(sim, etcd, kinds.filter(isStored));
  const versions = new CustomVersions((ctx, kind, objects, apiVersion) =>
    convertObjects(server, ctx, kind, objects, apiVersion),
  );
  const { audit = { listener: undefined }, settings = USUAL_SETTINGS } = options;
  const encryption = new Encryption(settings.encryption);
  const server: Server = {
    sim,
    hasPeers: options.hasPeers === true,
    etcd,
    cache,
    versions,
    storage: new Storage(sim, { etcd, cache, versions, encryption }),
    encryption,
    siblings: new Siblings(),
    startedUs: sim.clock.nowUs,
    remotes: new Remotes(),
    authorizers: new Authorizers(cache, settings.authorizationModes),
    tokens: new TokenAuthority(tokenKey(sim, options.keySecret), sim.rng, settings.issuer),
    keySecret: options.keySecret,
    clientAuthority: options.clientAuthority ?? (() => ''),
    services: new ServiceAllocator(sim.rng, settings),
    settings,
    release: cache.release,
    imageTag: options.release,
    plugins: new PluginChain(settings.admissionPlugins, cache.release),
    metrics,
    auditor: new Auditor(audit, sim.clock, sim.child('audit').rng, settings.audit),
    frozenAuditor: new Auditor(audit, sim.clock, sim.child('frozen audit').rng),
    ask: (request, ctx) => askSelf(server, request, ctx),
    outbound: options.outbound ?? noOutbound,
    dial: options.dial ?? noDial,
    webhooks: new HookIndex(cache, settings.webhookTypes),
    providerObjects: options.providerObjects ?? [],
    podLimit: options.podLimit ?? DEFAULT_POD_LIMIT,
    bootstrapped: false,
    rolesReady: false,
  };
  cache.of(apiServices).observe((change) => server.remotes.observe(change.object, change.previous));
  cache.of(services).observe((change) => server.services.observe(change.object, change.previous));
  cache.of(ipAddresses).observe((change) => server.services.observeRecord(change.object, change.previous));
  cache.of(serviceCidrs).observe((change) => server.services.ranges.observe(change.object, change.previous));
  for (const kind of builtInCatalogOf(server.release).kinds) {
    if (kind.needs !== undefined && isStored(kind)) cache.of(kind).observe(({ ctx }) => noteUse(sim, kind, ctx));
  }
  const life = sim.trace.start('life', sim.startedBy, { verb: 'start', object: sim.name });
  sim.spawn(cache.run(life));
  sim.spawn(cache.runBookmarks(life));
  const { compactionIntervalUs = 0 } = options;
  if (compactionIntervalUs > 0) sim.spawn(runCompactor(sim, etcd, compactionIntervalUs, life));
  sim.spawn(open(server, options.addons ?? [], life));
  sim.net.listen(
    options.address ?? DEFAULT_ADDRESS,
    (exchange) => serve(server, exchange as ApiExchange),
    options.isOpenTo,
  );
  return server;
}

/** The server is ready when the initial objects exist, which needs etcd. */
function* open(server: Server, addons: readonly InstalledAddon[], life: Context): Task<void> {
  yield* bootstrap(server, life);
  keepDefinitions(server, life);
  keepAvailability(server);
  keepAuthenticationMap(server, life);
  if (server.hasPeers) {
    keepOwnEndpoint(server, life);
    server.sim.spawn(keepIdentityLease(server, { span: life.span, background: true }));
  }
  server.sim.trace.end(life, { ...serverReady, revision: server.cache.revision });
  yield* installAddons(server, addons, { span: life.span, background: true });
}

/** Handles a request of the server to itself. It uses no network, but has the same spans as any other request. */
function* askSelf(server: Server, request: ApiRequest, ctx: Context): Task<ApiResponse> {
  const { trace } = server.sim;
  const authenticated = { ...request, user: SELF };
  const target = route(authenticated, server.cache.catalog);
  const named = nameOf(authenticated, target);
  const sent = trace.start('request', ctx, named);
  const span = trace.start('serve', sent, named);
  const { response, end } = yield* handle(server, authenticated, span, target);
  trace.end(span, end);
  trace.end(sent, { code: response.code });
  return response;
}

type ApiExchange = Exchange<unknown, ApiResponse, StreamFrame | ServerMessage>;

function serve(server: Server, exchange: ApiExchange): void {
  const { sim } = server;
  const arrivedUs = sim.clock.nowUs;
  const request = asRequest(exchange.request);
  const target = route(request, server.cache.catalog);
  const span = sim.trace.start('serve', exchange.ctx, nameOf(request, target));
  const reads = request.method === 'GET';
  const workUs = reads ? READ_BASE_US + sim.rng.below(READ_JITTER_US) : WRITE_BASE_US + sim.rng.below(WRITE_JITTER_US);
  sim.clock.after(workUs, exchange.ctx.background, () =>
    sim.spawn(answer(server, exchange, request, span, target, arrivedUs)),
  );
}

function* answer(
  server: Server,
  exchange: ApiExchange,
  request: ApiRequest,
  span: Context,
  target: Route,
  arrivedUs: Micros,
): Task<void> {
  const arrival = { timeUs: arrivedUs, address: exchange.fromAddress, from: exchange.from };
  const { response, stream, session, end } = yield* handle(server, request, span, target, arrival);
  server.sim.trace.end(span, end);
  exchange.reply(response, span);
  if (session !== undefined) return connectSession(exchange, session, span);
  if (stream === undefined) return;
  const sink: FrameSink = { send: (event, ctx) => exchange.send(event, ctx), end: (ctx) => exchange.end(ctx) };
  exchange.onClose(stream(sink));
}

function connectSession(exchange: ApiExchange, session: NonNullable<Answer['session']>, span: Context): void {
  const backend = session({ send: (message, ctx) => exchange.send(message, ctx), end: (ctx) => exchange.end(ctx) });
  exchange.onFrame((message, ctx) => backend.send(message as ClientMessage, ctx));
  exchange.onClose(() => backend.end(span));
}

/** Clients can send anything. A value that is no object counts as a request for the empty path. */
function asRequest(value: unknown): ApiRequest {
  if (typeof value !== 'object' || value === null) return { method: 'GET', path: '' };
  const request = value as ApiRequest;
  return request.query === null ? { ...request, query: {} } : request;
}

/** The name in the trace, as clients write it: the verb, and `plural/namespace/name` with the subresource. */
function nameOf(request: ApiRequest, target: Route): { readonly verb: string; readonly object: string } {
  if (target.type === 'refused') return { verb: String(request.method).toLowerCase(), object: String(request.path) };
  if (target.type === 'nonResource') return { verb: target.verb, object: target.path };
  const { object, verb, name } = target;
  return { verb, object: name === undefined ? object + createdName(request) : object };
}

/** The name of a new object comes from the body of the request. */
function createdName(request: ApiRequest): string {
  const { body } = request;
  if (request.method !== 'POST' || typeof body !== 'object' || body === null) return '';
  const metadata = (body as { metadata?: { name?: unknown; generateName?: unknown } | null }).metadata;
  if (typeof metadata !== 'object' || metadata === null) return '';
  if (typeof metadata.name === 'string') return `/${metadata.name}`;
  return typeof metadata.generateName === 'string' ? `/${metadata.generateName}*` : '';
}
