// MetalLB's speaker on one node: announces the addresses of Services to the network. In layer 2 mode one node answers
// ARP requests for an address, with BGP every node announces a route to it.
// Models speaker/{main,layer2_controller,bgp_controller}.go of MetalLB.
import type { EndpointSlice } from '../../../api/discovery/endpoint-slice/types.ts';
import { endpointSlices } from '../../../api/discovery/endpoint-slice/kind.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import { services } from '../../../api/core/service/kind.ts';
import type { Service } from '../../../api/core/service/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { hexOf } from '../../../base/text/byte-text.ts';
import { sha256 } from '../../../base/text/digest.ts';
import { done, type Outcome, startReconcileLoop } from '../../client/reconcile-loop.ts';
import { createWorkQueue } from '../../client/work-queue.ts';
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import { arpAnswers } from '../arp.ts';
import { BgpSessions } from './bgp-sessions.ts';
import { type MetalLbConfig, poolOf, type Pool } from './config.ts';
import { followConfig } from './follow-config.ts';
import { Members } from './members.ts';
import { createTools, isOfOwnClass, type MetalLbOptions, type MetalLbTools } from './program.ts';
import { addressAnnounced, announceFailed, notAnnounced, type Silence, silenceText } from './decisions.ts';

const LABELS = 'app=metallb,component=speaker';
const IGNORES_EXCLUSION = /^--?ignore-exclude-lb(?:=true)?$/;
const SERVICE_NAME = 'kubernetes.io/service-name';

interface Announcement {
  readonly ip: string;
  readonly protocol: Pool['protocol'];
  readonly lacksInterface?: boolean;
}

interface State extends MetalLbTools {
  readonly node: string;
  /** Whether its events name the protocol, as they do since MetalLB 0.13. */
  readonly namesProtocol: boolean;
  readonly members: Members;
  readonly sessions: BgpSessions;
  /** By Service. */
  readonly announced: Map<string, Announcement>;
  config: MetalLbConfig | undefined;
}

/** `isBefore`: whether its image is older than a release. */
export function startSpeaker(sim: Sim, options: MetalLbOptions, isBefore: (release: string) => boolean): void {
  const tools = createTools(sim, 'metallb-speaker', options);
  const { informers } = tools;
  const node = sim.machine.name;
  // Those of a speaker that ran here before.
  arpAnswers(sim.machine).clear();
  const queue = createWorkQueue(sim);
  const known = informers.informer(services);
  const enqueueAll = (ctx: Context): void => {
    for (const service of known.list()) queue.add(keyOf(service), ctx);
  };
  const members = new Members(sim, node, enqueueAll);
  const namesProtocol = !isBefore('0.13');
  const state: State = {
    ...tools,
    node,
    namesProtocol,
    members,
    sessions: new BgpSessions(tools),
    announced: new Map(),
    config: undefined,
  };
  const enqueue = (service: Service, ctx: Context): void => queue.add(keyOf(service), ctx);
  known.handle({ add: enqueue, update: (service, _, ctx) => enqueue(service, ctx), delete: enqueue });
  const slices = informers.informer(endpointSlices);
  slices.addIndex('service', (slice) => [serviceOf(slice)]);
  const enqueueOwner = (slice: EndpointSlice, ctx: Context): void => queue.add(serviceOf(slice), ctx);
  slices.handle({ add: enqueueOwner, update: (slice, _, ctx) => enqueueOwner(slice, ctx), delete: enqueueOwner });
  const take = (config: MetalLbConfig, ctx: Context): void => {
    state.config = config;
    state.sessions.setPeers(config.peers, ctx);
    enqueueAll(ctx);
  };
  const run = function* (): Task<void> {
    const { namespace, argv } = options;
    const restrictions = {
      excludesNodes: !isBefore('0.14') && !argv.some((word) => IGNORES_EXCLUSION.test(word)),
    };
    yield* followConfig(tools, {
      namespace,
      kinds: ['L2Advertisement', 'BGPAdvertisement', 'BGPPeer', 'Node'],
      restrictions,
      take,
    });
    const labelSelector = options.variable('METALLB_ML_LABELS') || LABELS;
    const others = yield* tools.client.list(sim.startedBy, pods, { namespace, labelSelector });
    sim.spawn(
      members.run(others.ok ? others.value.items.flatMap(({ spec }) => spec.nodeName ?? []) : [], sim.startedBy),
    );
    const reconcile = (ctx: Context, key: string): Task<Outcome> => announce(state, ctx, key);
    startReconcileLoop(sim, { queue, workers: 1, nameOf: (key) => `services/${key}`, reconcile });
  };
  sim.spawn(run());
}

function serviceOf({ metadata }: EndpointSlice): string {
  return `${metadata.namespace}/${metadata.labels?.[SERVICE_NAME] ?? ''}`;
}

function* announce(state: State, ctx: Context, key: string): Task<Outcome> {
  const service = state.informers.informer(services).get(key);
  const wanted = service && wantedFor(state, service);
  const present = state.announced.get(key);
  if (wanted === undefined || service === undefined || 'reason' in wanted) {
    const silence: Silence = wanted && 'reason' in wanted ? wanted : { reason: 'gone', name: key };
    if (present === undefined) return done(notAnnounced(silence));
    withdraw(state, ctx, key, present);
    state.log('info', {
      event: 'serviceWithdrawn',
      ip: [present.ip],
      service: key,
      reason: silenceText(silence),
      msg: 'withdrawing service announcement',
    });
    return done(notAnnounced({ ...silence, withdrawn: present.ip }));
  }
  if (present !== undefined && present.ip !== wanted.ip) withdraw(state, ctx, key, present);
  const { ip, protocol, lacksInterface } = wanted;
  // As in MetalLB, a failure leaves an earlier announcement in place, and the usual event still follows.
  if (lacksInterface) {
    const message = `the interfaces specified by LB IP "${ip}" doesn't exist in assigned node "${state.node}" with protocol "${protocol}"`;
    state.log('warn', {
      op: 'SetBalancer',
      protocol,
      service: key,
      msg: "the specified interfaces used to announce LB IP don't exist",
    });
    state.recorder.event(ctx, service, 'Warning', 'announceFailed', message);
  } else {
    state.announced.set(key, wanted);
    publish(state, ctx);
  }
  state.log('info', {
    event: 'serviceAnnounced',
    ips: [ip],
    protocol,
    service: key,
    msg: 'service has IP, announcing',
  });
  const how = state.namesProtocol ? ` with protocol "${protocol}"` : '';
  state.recorder.event(ctx, service, 'Normal', 'nodeAssigned', `announcing from node "${state.node}"${how}`);
  return done(lacksInterface ? announceFailed({ key, ip }) : addressAnnounced({ key, ip, protocol }));
}

/** What this node announces for the Service, or why it does not. */
function wantedFor(state: State, service: Service): Announcement | Silence {
  const ip = service.status.loadBalancer.ingress?.[0]?.ip;
  if (service.spec.type !== 'LoadBalancer' || ip === undefined) return { reason: 'noAddress' };
  if (!isOfOwnClass(service, state)) return { reason: 'foreign' };
  const pool = state.config && poolOf(state.config.pools, ip);
  if (pool === undefined) return { reason: 'noPool', name: ip };
  if (pool.nodes?.includes(state.node) === false) return { reason: 'unselected', name: pool.name };
  const excluded = state.config?.excludedNodes ?? [];
  if (excluded.includes(state.node)) return { reason: 'excluded' };
  const ready = readyNodes(state, service);
  if (ready.length === 0) return { reason: 'noPods' };
  const isLocal = service.spec.externalTrafficPolicy === 'Local';
  if (pool.protocol === 'bgp')
    return isLocal && !ready.includes(state.node) ? { reason: 'noLocalPods' } : { ip, protocol: 'bgp' };
  const allowed = state.members.nodes.filter(
    (node) => pool.nodes?.includes(node) !== false && !excluded.includes(node),
  );
  const candidates = allowed.filter((node) => !isLocal || ready.includes(node));
  const speaker = elect(candidates, ip);
  if (speaker !== state.node) return { reason: 'otherNode', name: speaker };
  return { ip, protocol: 'layer2', lacksInterface: pool.nodesWithoutInterface?.includes(state.node) === true };
}

/** The nodes of its ready pods. */
function readyNodes({ informers }: State, service: Service): readonly string[] {
  const slices = informers.informer(endpointSlices).byIndex('service', keyOf(service));
  return slices.flatMap(({ endpoints = [] }) =>
    (endpoints ?? []).flatMap(({ conditions, nodeName }) => (conditions?.ready === false ? [] : [nodeName ?? ''])),
  );
}

/** All speakers compute the same winner. Another address has another one, so that the load is spread. */
export function elect(nodes: readonly string[], ip: string): string | undefined {
  const rankOf = (node: string): string => hexOf(sha256(`${node}#${ip}`));
  const ranked = nodes.map((node) => ({ node, rank: rankOf(node) }));
  return ranked.sort((a, b) => (a.rank < b.rank ? -1 : 1))[0]?.node;
}

function withdraw(state: State, ctx: Context, key: string, { ip }: Announcement): void {
  state.announced.delete(key);
  // Another Service may share the address.
  if (![...state.announced.values()].some((other) => other.ip === ip)) arpAnswers(state.sim.machine).delete(ip);
  publish(state, ctx);
}

/** Makes the network see what is announced. */
function publish({ sim, announced, sessions }: State, ctx: Context): void {
  const prefixes = new Set<string>();
  for (const { ip, protocol } of announced.values()) {
    if (protocol === 'bgp') prefixes.add(`${ip}/32`);
    else arpAnswers(sim.machine).set(ip, sim.name);
  }
  sessions.announce([...prefixes].sort(), ctx);
}
