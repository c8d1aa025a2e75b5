// Lists the requests that show whether an application works: one to each entrance, and one along each known link
// between workloads.
import { controllerIn } from '../../api/networking/ingress/controllers.ts';
import { isPodReady } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { Service } from '../../api/core/service/types.ts';
import { keyOf, type KubeObject } from '../../api/shared/object/object.ts';
import { standInTexts } from '../../api/shared/object/stand-in.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import type { PacketOrder } from '../../components/network/packet-walk-types.ts';
import { runsStandIn } from '../../explain/judge/uncertainty.ts';
import { objectsBehind } from '../../manifests/application/links/objects-behind.ts';
import { workloadState } from '../../explain/judge/settled/workload-state.ts';
import type { Address } from '../../manifests/application/addresses.ts';
import type { Application } from '../../manifests/application/application.ts';
import { entrancesOf } from '../../manifests/application/entrances/entrances-of.ts';
import { workloadsBehind } from '../../manifests/application/entrances/ranked-entrances.ts';
import { addressLink, allAddressesOf } from '../../manifests/application/links/address-link.ts';
import { type ClientLogin, loginAt } from '../../manifests/application/logins.ts';
import { grouped, kindKeyOf, type Surroundings } from '../../manifests/application/surroundings.ts';
import { type Workload, workloadOf } from '../../manifests/application/workload.ts';
import type { Entrance } from '../../pictures/request/entrance-types.ts';

export type Probe = EntranceProbe | CallProbe;

export interface EntranceProbe {
  readonly type: 'entrance';
  /** A Service, an Ingress or a route. */
  readonly object: KubeObject;
  readonly entrance: Entrance;
  readonly order: PacketOrder;
}

/** The call that a workload makes to a Service, if its program uses this address of its settings. */
export interface CallProbe {
  readonly type: 'call';
  readonly object: KubeObject;
  readonly address: Address;
  /** Undefined if the files have no Service of that name. */
  readonly service: KubeObject | undefined;
  readonly login: ClientLogin | undefined;
  /** The uid of the pod that sends it. */
  readonly sender: string | undefined;
  readonly order: PacketOrder;
}

const MAX_RULES = 8;

/**
 * The requests of visitors: to the routes and open Services, or else to all Services. Then each login to a database.
 */
export function mainProbes(objects: readonly KubeObject[], cluster: Cluster): readonly Probe[] {
  const model = cluster.parts.application.at();
  const entrances = entriesIn(objects, model).flatMap((object) => {
    if (object.kind !== 'Service') return entranceProbes(object).slice(0, MAX_RULES);
    return entranceProbes(object)
      .slice(0, 1)
      .map((probe) => asAllowedClient(probe, cluster));
  });
  return [...entrances, ...loginProbes(objects, model)];
}

export function loginProbes(objects: readonly KubeObject[], model: Application): readonly CallProbe[] {
  return objects.flatMap((object) => callProbes(object, model)).filter(({ login }) => login !== undefined);
}

export function entranceProbes(object: KubeObject): readonly EntranceProbe[] {
  return entrancesOf(object)
    .filter(({ canOpen }) => canOpen)
    .map((entrance) => {
      const order = { ...entrance.request, entrance: entrance.object, browser: 'page', asksServer: true } as const;
      return { type: 'entrance', object, entrance, order };
    });
}

export function callProbes(object: KubeObject, model: Application): readonly CallProbe[] {
  const workload = workloadOf(object);
  if (workload === undefined) return [];
  const probes = allAddressesOf(workload, model.around).flatMap((address) => {
    const probe = callProbe(workload, address, model);
    return probe?.service === undefined || addressLink(workload, address, model.around)?.isDoubtful ? [] : [probe];
  });
  // Many settings can name one address.
  const same = grouped(probes, ({ order }) => [JSON.stringify([order.url, order.login])]);
  return [...same.values()].flatMap(([first]) => first ?? []);
}

/**
 * A call logs in to a database that the simulation runs. Any other only connects. Undefined for an address outside the
 * files.
 */
export function callProbe(workload: Workload, address: Address, model: Application): CallProbe | undefined {
  const link = addressLink(workload, address, model.around);
  const [service] = (link?.targets ?? []) as readonly Service[];
  const pod = readyPodOf(workload.object, model);
  if (pod === undefined || link?.wants.kind !== 'Service') return undefined;
  if (service !== undefined && (standInTexts(service).length > 0 || !service.spec.selector)) return undefined;
  const login = service && loginAt(workload, address, workloadsBehind(service, model), model.around);
  const url = `http://${address.host}:${address.port ?? service?.spec.ports?.[0]?.port ?? 80}/`;
  const order = { fromPod: keyOf(pod), url, ...(login && { login: login.login }) };
  return { type: 'call', object: workload.object, address, service, login, sender: pod.metadata.uid, order };
}

export function readyPodOf({ metadata }: KubeObject, { around }: Application): Pod | undefined {
  return around.index(readyPods).get(metadata.uid ?? '')?.[0];
}

function readyPods(around: Surroundings): ReadonlyMap<string, readonly Pod[]> {
  const ready = around
    .ofKind<Pod>('Pod')
    .filter((pod) => pod.metadata.deletionTimestamp === undefined && isPodReady(pod));
  return grouped(ready, (pod) => [around.topOwner(pod).metadata.uid ?? '']);
}

/** No simulated proxy serves a custom route, such as an IngressRoute, so its Services get the requests. */
function entriesIn(objects: readonly KubeObject[], model: Application): readonly KubeObject[] {
  const ofKind = (...kinds: readonly string[]): readonly KubeObject[] =>
    objects.filter((object) => kinds.includes(kindKeyOf(object)));
  const custom = objects
    .filter((object) => kindKeyOf(object) !== object.kind)
    .flatMap((object) => model.linksOf(object));
  const routed = new Set(custom.flatMap(({ role, targets }) => (role === 'routes' ? targets.map(keyOf) : [])));
  const services = (ofKind('Service') as readonly Service[]).filter(
    ({ spec }) => spec.clusterIP !== 'None' && spec.type !== 'ExternalName',
  );
  const open = services.filter(
    (service) => /^(?:NodePort|LoadBalancer)$/.test(service.spec.type ?? '') || routed.has(keyOf(service)),
  );
  // The bare address of an ingress controller matches no rule.
  const isOfController = (service: Service): boolean =>
    workloadsBehind(service, model).some(({ spec }) => controllerIn(spec.containers));
  const entries = [
    ...ofKind('Ingress', 'HTTPRoute'),
    ...open.filter((each) => !isSwitchedOff(each, model) && !isOfController(each)),
  ];
  return entries.length > 0 ? entries : services.filter((service) => !isSwitchedOff(service, model));
}

function isSwitchedOff(service: Service, model: Application): boolean {
  const servers = workloadsBehind(service, model);
  return servers.length > 0 && servers.every(({ object }) => workloadState(object) === 'off');
}

/**
 * Whether the user's own workload answers there, or a route that only redirects. A stand-in's answer says nothing about
 * the application.
 */
export function answersItself(entry: KubeObject, model: Application): boolean {
  const behind = objectsBehind(entry, model);
  const isOwn = (each: KubeObject): boolean =>
    workloadOf(each) !== undefined && !runsStandIn(each) && workloadState(each) !== 'off';
  return behind.some(isOwn) || !behind.some(({ kind }) => kind === 'Service');
}

/** The real clients of an internal or restricted Service are unknown, so a node stands for one that may call it. */
function asAllowedClient(probe: EntranceProbe, { parts }: Cluster): EntranceProbe {
  const { type, loadBalancerSourceRanges = [] } = (probe.object as Service).spec;
  const fromNode = parts.machines.nodes.findLast((node) => parts.kernel.isOn(node))?.name;
  if (fromNode === undefined || (type !== 'ClusterIP' && loadBalancerSourceRanges.length === 0)) return probe;
  const outsider = nodeBehindPolicy(probe.object as Service, parts);
  const client = outsider === undefined ? { fromNode, skipsPolicies: true } : { fromNode: outsider };
  return { ...probe, order: { ...probe.order, ...client } };
}

/**
 * If a policy opens the wrong port, no client may call the Service. The node must then run none of its pods, because
 * policies never block a pod's own node.
 */
function nodeBehindPolicy(service: Service, { application, machines, kernel }: Cluster['parts']): string | undefined {
  const model = application.at();
  const mistakes = model.around.ofKind('NetworkPolicy').flatMap((policy) => model.mistakesOf(policy));
  const isClosed = mistakes.some(
    ({ name, other }) => name === 'policy-opens-other-port' && other !== undefined && keyOf(other) === keyOf(service),
  );
  if (!isClosed) return undefined;
  const owners = workloadsBehind(service, model).map(({ object }) => object.metadata.uid ?? '');
  const taken = owners.flatMap((uid) => model.around.index(readyPods).get(uid) ?? []).map(({ spec }) => spec.nodeName);
  return machines.nodes.findLast((node) => kernel.isOn(node) && !taken.includes(node.name))?.name;
}
