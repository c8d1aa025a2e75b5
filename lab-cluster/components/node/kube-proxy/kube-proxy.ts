// kube-proxy: writes the packet rules of one node from the cluster's Services. The node's kernel applies them to
// packets.
// Models cmd/kube-proxy and pkg/proxy/iptables/proxier.go.
import { merged } from '../../../base/sim/further-causes.ts';
import { nodes } from '../../../api/core/node/kind.ts';
import type { KubeNode } from '../../../api/core/node/types.ts';
import { services } from '../../../api/core/service/kind.ts';
import type { Service } from '../../../api/core/service/types.ts';
import { endpointSlices } from '../../../api/discovery/endpoint-slice/kind.ts';
import type { EndpointSlice } from '../../../api/discovery/endpoint-slice/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { releaseOf } from '../../../api/shared/releases/process-release.ts';
import type { Transport } from '../../client/client.ts';
import { createInformerFactory, type InformerFactory } from '../../client/informer-factory.ts';
import type { Informer } from '../../client/informer-types.ts';
import { createClient } from '../../client/rest-client.ts';
import { createSeriesRecorder } from '../../client/series-recorder.ts';
import { NETFILTER_SLOT } from '../../../base/sim/netfilter.ts';
import type { Context, Sim, Task, Timer } from '../../../base/sim/sim.ts';
import { afterLag } from '../../../base/sim/timing.ts';
import { nodeReference } from '../node-reference.ts';
import { HealthServer } from './health-server.ts';
import { hasHints } from './service-endpoints.ts';
import { type ProxySettings, rulesetFor } from './proxy-mode.ts';
import { ProxyRuleset } from './proxy-ruleset.ts';
import { serviceMatters, sliceMatters } from './relevance.ts';
import { type ServiceBlock, blockOf, isProxied, isSameList } from './service-block.ts';
import type { RuleSite } from './service-rules.ts';
import { syncEnd } from './decisions.ts';
import { recordRoutes } from './route-records.ts';

export interface KubeProxyOptions {
  readonly nodeName: string;
  readonly transport: Transport;
  /** Default: the mode iptables. */
  readonly settings?: ProxySettings;
  /** Range of all pods' addresses (--cluster-cidr). */
  readonly clusterCidr?: string;
  /** A warning about the mode, for an event of the Node. */
  readonly advice?: { readonly reason: string; readonly note: string } | undefined;
  /** Logs the message and ends the container. */
  readonly exit?: (ctx: Context, message: string) => void;
}

const DEFAULT_CLUSTER_CIDR = '10.244.0.0/16';
/** --iptables-min-sync-period. */
const MIN_SYNC_PERIOD_US = 1_000_000;
/** Duration of iptables-restore. Simplified: it does not depend on the number of rules. */
const RESTORE_US = 8_000;
const ZONE_LABEL = 'topology.kubernetes.io/zone';
const SERVICE_NAME_LABEL = 'kubernetes.io/service-name';

export function startKubeProxy(sim: Sim, options: KubeProxyOptions): void {
  const user = { name: 'system:kube-proxy', groups: ['system:node-proxier', 'system:authenticated'] };
  const client = createClient(sim, options.transport, { name: 'kube-proxy', user });
  const factory = createInformerFactory(sim, client);
  const proxier = new Proxier(sim, options, factory);
  if (releaseOf(sim).has('ProxyExitsOnNodeChange')) exitOnNodeChange(factory, options);
  factory.startAll();
  const node = nodeReference(releaseOf(sim), options.nodeName);
  const recorder = createSeriesRecorder(sim, client, 'kube-proxy');
  const start = { ...sim.startedBy, background: true };
  if (options.advice !== undefined)
    recorder.event(start, node, { type: 'Warning', action: 'StartKubeProxy', ...options.advice });
  recorder.event(start, node, { type: 'Normal', reason: 'Starting', action: 'StartKubeProxy', note: '' });
  sim.spawn(firstSync(factory.waitForSync(), proxier));
}

/** Models NodeManager of pkg/proxy/node.go. */
function exitOnNodeChange(factory: InformerFactory, { nodeName, exit }: KubeProxyOptions): void {
  const ipsOf = ({ status: { addresses = [] } }: KubeNode): string => {
    const found =
      addresses.find(({ type }) => type === 'InternalIP') ?? addresses.find(({ type }) => type === 'ExternalIP');
    return found === undefined ? 'null' : `["${found.address}"]`;
  };
  factory.informer(nodes, { fieldSelector: `metadata.name=${nodeName}` }).handle({
    update(next, previous, ctx) {
      const [now, before] = [ipsOf(next), ipsOf(previous)];
      if (now !== before)
        exit?.(ctx, `"NodeIPs changed for the node" node="${nodeName}" newNodeIPs=${now} oldNodeIPs=${before}`);
    },
    delete: (_, ctx) => exit?.(ctx, `"Node is being deleted" node="${nodeName}"`),
  });
}

/** Keeps the old rules until both lists have arrived. Rules from incomplete lists would break working Services. */
function* firstSync(synced: Task<void>, proxier: Proxier): Task<void> {
  yield* synced;
  proxier.begin();
}

class Proxier {
  readonly #sim: Sim;
  #site: RuleSite;
  readonly #factory: InformerFactory;
  readonly #health: HealthServer;
  #watchesNode = false;
  readonly #settings: ProxySettings;
  readonly #services: Informer<Service>;
  readonly #slices: Informer<EndpointSlice>;
  readonly #dirty = new Set<string>();
  /** Sorted by key. Never changed in place, because rule sets share the array. */
  #blocks: readonly ServiceBlock[] = [];
  #cause: Context = { span: 0, background: true };
  #begun = false;
  /** The scheduled sync. A foreground change replaces a background sync. */
  #pending: { readonly timer: Timer; readonly background: boolean } | undefined;
  #syncing = false;
  #nextSyncUs = 0;

  constructor(sim: Sim, options: KubeProxyOptions, factory: InformerFactory) {
    const serviceInformer = factory.informer(services);
    const sliceInformer = factory.informer(endpointSlices);
    this.#factory = factory;
    this.#health = new HealthServer(sim, options.nodeName);
    this.#sim = sim;
    this.#settings = options.settings ?? { mode: 'iptables' };
    this.#site = {
      nodeName: options.nodeName,
      nodeAddress: sim.machine.address,
      clusterCidr: options.clusterCidr ?? DEFAULT_CLUSTER_CIDR,
    };
    this.#services = serviceInformer;
    this.#slices = sliceInformer;
    sliceInformer.addIndex('service', (slice) => serviceKeysOf(slice));
    const onService = (service: Service, ctx: Context): void => this.#mark(keyOf(service), ctx);
    serviceInformer.handle({
      add: onService,
      update: (next, previous, ctx) => {
        if (serviceMatters(next, previous)) onService(next, ctx);
      },
      delete: onService,
    });
    const onSlice = (slice: EndpointSlice, ctx: Context): void => {
      if (!this.#watchesNode && hasHints(slice)) this.#watchNode();
      for (const key of serviceKeysOf(slice)) this.#mark(key, ctx);
    };
    sliceInformer.handle({
      add: onSlice,
      update: (next, previous, ctx) => {
        if (sliceMatters(next, previous)) onSlice(next, ctx);
      },
      delete: onSlice,
    });
  }

  /** Only hints depend on the node's zone, so clusters without them need no watch. */
  #watchNode(): void {
    this.#watchesNode = true;
    const see = ({ metadata }: KubeNode, ctx: Context): void => {
      const zone = metadata.labels?.[ZONE_LABEL] ?? '';
      if (zone === (this.#site.zone ?? '')) return;
      this.#site = { ...this.#site, zone };
      for (const service of this.#services.list()) this.#mark(keyOf(service), ctx);
    };
    this.#factory
      .informer(nodes, { fieldSelector: `metadata.name=${this.#site.nodeName}` })
      .handle({ add: see, update: (node, _, ctx) => see(node, ctx) });
    this.#factory.startAll();
  }

  begin(): void {
    this.#begun = true;
    this.#schedule();
  }

  #mark(key: string, ctx: Context): void {
    const better = this.#cause.span === 0 || (this.#cause.background && !ctx.background);
    this.#cause = this.#dirty.size === 0 || better ? ctx : merged(this.#cause, ctx);
    this.#dirty.add(key);
    if (this.#begun) this.#schedule();
  }

  /**
   * Syncs at once if the last sync is a second old. Otherwise the sync waits, and includes all changes of that second.
   */
  #schedule(): void {
    if (this.#syncing || this.#pending?.background === this.#cause.background || this.#pending?.background === false)
      return;
    this.#pending?.timer.cancel();
    const delayUs = Math.max(0, this.#nextSyncUs - this.#sim.clock.nowUs);
    const { background } = this.#cause;
    this.#pending = { timer: this.#sim.clock.after(delayUs, background, () => this.#sync()), background };
  }

  #sync(): void {
    const { clock, trace, machine } = this.#sim;
    const keys = [...this.#dirty].sort();
    const object = keys.length === 1 ? `services/${keys[0]}` : 'services';
    const span = trace.start('sync', this.#cause, { object, verb: 'sync' });
    this.#dirty.clear();
    this.#pending = undefined;
    this.#syncing = true;
    this.#blocks = this.#rebuilt(keys);
    const next = rulesetFor(this.#settings, this.#blocks);
    this.#nextSyncUs = clock.nowUs + MIN_SYNC_PERIOD_US;
    clock.after(RESTORE_US, span.background, () => {
      afterLag(this.#sim, 'rulesLagMs', () => {
        const before = rulesIn(machine.kernel.get(NETFILTER_SLOT));
        machine.kernel.set(NETFILTER_SLOT, next);
        this.#health.update(next.blocks);
        const changed = changedKeys(before, next);
        for (const key of changed) recordRoutes(this.#sim, key, before.block(key), next.block(key));
        trace.end(span, syncEnd(this.#site.nodeName, this.#settings, before, next, changed));
      });
      this.#syncing = false;
      if (this.#dirty.size > 0) this.#schedule();
    });
  }

  #rebuilt(keys: readonly string[]): readonly ServiceBlock[] {
    const changed = new Map(keys.map((key) => [key, this.#block(key)]));
    const blocks: ServiceBlock[] = [];
    for (const block of this.#blocks) if (!changed.has(block.key)) blocks.push(block);
    for (const block of changed.values()) if (block !== undefined) blocks.push(block);
    return blocks.sort((a, b) => (a.key < b.key ? -1 : 1));
  }

  #block(key: string): ServiceBlock | undefined {
    const service = this.#services.get(key);
    if (service === undefined || !isProxied(service)) return undefined;
    const slices = [...this.#slices.byIndex('service', key)].sort((a, b) =>
      a.metadata.name < b.metadata.name ? -1 : 1,
    );
    return blockOf(service, slices, this.#site);
  }
}

function serviceKeysOf(slice: EndpointSlice): readonly string[] {
  const name = slice.metadata.labels?.[SERVICE_NAME_LABEL];
  return name === undefined || name === '' ? [] : [`${slice.metadata.namespace}/${name}`];
}

/** The rules in the kernel, which this kube-proxy may have written before it restarted. */
function rulesIn(slot: unknown): ProxyRuleset {
  return slot instanceof ProxyRuleset ? slot : new ProxyRuleset([]);
}

/** Keys of the Services whose blocks differ. Both lists are sorted by key. */
function changedKeys(before: ProxyRuleset, after: ProxyRuleset): readonly string[] {
  if (isSameList(before.blocks, after.blocks)) return [];
  const keys: string[] = [];
  let i = 0;
  let j = 0;
  while (i < before.blocks.length || j < after.blocks.length) {
    const old = before.blocks[i];
    const now = after.blocks[j];
    if (now === undefined || (old !== undefined && old.key < now.key)) {
      keys.push((old as ServiceBlock).key);
      i++;
    } else if (old === undefined || now.key < old.key) {
      keys.push(now.key);
      j++;
    } else {
      if (old !== now) keys.push(now.key);
      i++;
      j++;
    }
  }
  return keys;
}
