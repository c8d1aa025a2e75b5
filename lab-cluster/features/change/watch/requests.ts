// Asks the previous version at each entrance and along each known link, and sends the same requests to the new version.
import type { Service } from '../../../api/core/service/types.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import type { PacketOrder } from '../../../components/network/packet-walk-types.ts';
import type { Application } from '../../../manifests/application/application.ts';
import { entrancesOf } from '../../../manifests/application/entrances/entrances-of.ts';
import {
  allowsPort,
  podPortOf,
  policiesFor,
  rulesOf,
  workloadsOf,
} from '../../../manifests/application/hazards/network/policy-reach.ts';
import { allAddressesOf } from '../../../manifests/application/links/address-link.ts';
import type { Surroundings } from '../../../manifests/application/surroundings.ts';
import type { Workload } from '../../../manifests/application/workload.ts';
import type { Entrance } from '../../../pictures/request/entrance-types.ts';
import { ask } from '../../runner/ask.ts';
import {
  type CallProbe,
  callProbe,
  callProbes,
  type EntranceProbe,
  entranceProbes,
  type Probe,
  readyPodOf,
} from '../../runner/probes.ts';
import type { Answer } from '../../runner/requests.ts';
import type { Observed } from './observed.ts';
import { idOf, namesakeIn, type Snapshot } from './snapshot.ts';

export interface Asked extends Answer {
  readonly probe: Probe;
}

/** By the probe of the previous version. */
export type Answers = ReadonlyMap<Probe, Asked>;

/** The answers of the previous version, of the new one, and of the new one after its pods have restarted. */
export type Rounds = Readonly<Record<'before' | 'after' | 'restarted', Answers>>;

export function askPrevious({ rulings, model }: Snapshot, cluster: Cluster): Answers {
  const probes = [...rulings.values()].flatMap(({ object }): readonly Probe[] => [
    ...entranceProbes(object).map((probe) => asAdmittedClient(probe, model)),
    ...callProbes(object, model),
  ]);
  const sendable = probes.filter((probe) => probe.type === 'call' || laterVisit(probe, model) !== undefined);
  return new Map([...ask(cluster, sendable)].map(([probe, answer]) => [probe, { ...answer, probe }]));
}

/** Repeats the requests to the edited routes with a longer path, because a rule usually serves more than its own. */
export function askBelow(earlier: Answers, isEdited: (route: KubeObject) => boolean, cluster: Cluster): Answers {
  const probes = [...earlier.keys()].flatMap((probe): readonly Probe[] => {
    if (probe.type === 'call' || probe.object.kind === 'Service' || !isEdited(probe.object)) return [];
    const path = (probe.order.path ?? '/').replace(/\/?(?=\?|$)/, '/example');
    return [{ ...probe, order: { ...probe.order, path } }];
  });
  return new Map([...ask(cluster, probes)].map(([probe, answer]) => [probe, { ...answer, probe }]));
}

/**
 * A node sends the requests to an internal Service. If the policies admit only certain pods, it would get through only
 * when it happens to run the chosen pod. So it stands for an admitted client, as in a try. The calls of workloads still
 * meet the policies.
 */
function asAdmittedClient(probe: EntranceProbe, { around }: Application): EntranceProbe {
  const service = probe.object as Service;
  const port =
    service.kind === 'Service' ? service.spec.ports?.find((each) => each.port === probe.order.port) : undefined;
  if (port === undefined || service.spec.type !== 'ClusterIP') return probe;
  const keepsNodesOut = (workload: Workload): boolean => {
    const [policies, target] = [policiesFor(workload, 'Ingress', around), podPortOf(port, workload)];
    const rules = policies
      .flatMap((policy) => rulesOf(policy, 'Ingress'))
      .filter((rule) => target === undefined || allowsPort(rule, target));
    return (
      policies.length > 0 &&
      rules.every(({ peers }) => peers.length > 0 && peers.every(({ ipBlock }) => ipBlock === undefined))
    );
  };
  return workloadsOf(service, around).some(keepsNodesOut)
    ? { ...probe, order: { ...probe.order, skipsPolicies: true } }
    : probe;
}

/** It leaves out the requests that no client would send any more. */
export function askAgain(earlier: Answers, { cluster, successors }: Observed): Answers {
  const model = cluster.parts.application.at();
  const originals = new Map<Probe, Probe>();
  for (const old of earlier.keys()) {
    const probe = old.type === 'call' ? laterCall(old, model, successors) : laterVisit(old, model);
    if (probe !== undefined) originals.set(probe, old);
  }
  return new Map(
    [...ask(cluster, [...originals.keys()])].map(([probe, answer]) => [
      originals.get(probe) ?? probe,
      { ...answer, probe },
    ]),
  );
}

/** The rules of all Ingresses and routes. */
export function rulesIn(around: Surroundings): readonly Entrance[] {
  return ['Ingress', 'HTTPRoute'].flatMap((kind) => around.ofKind(kind)).flatMap(entrancesOf);
}

function laterVisit(old: EntranceProbe, model: Application): Probe | undefined {
  const order = old.object.kind === 'Service' ? portOrder(old, model) : ruleOrder(old, model);
  if (order === undefined) return undefined;
  const service = old.object.kind === 'Service' ? namesakeIn({ model }, old.object) : undefined;
  if (service === undefined || !admitsClients(service as Service, order, model)) return { ...old, order };
  return { ...old, order: asAdmittedClient({ ...old, object: service, order }, model).order };
}

/**
 * A new policy that opens the port to certain clients doesn't make the answer worse. One that opens it to none does.
 */
function admitsClients(service: Service, order: PacketOrder, { around }: Application): boolean {
  const port = service.spec.ports?.find((each) => each.port === order.port);
  return workloadsOf(service, around).some((workload) => {
    const target = port && podPortOf(port, workload);
    const rules = policiesFor(workload, 'Ingress', around).flatMap((policy) => rulesOf(policy, 'Ingress'));
    return rules.some((rule) => target === undefined || allowsPort(rule, target));
  });
}

/** Another object may serve the host now, and with another scheme. */
function ruleOrder(
  { entrance: { object, label, request }, order }: EntranceProbe,
  { around }: Application,
): PacketOrder {
  const ofHost = around.index(rulesIn).filter((each) => (each.request.host ?? request.host) === request.host);
  const same = ofHost.filter((each) => each.label === label);
  const rule = same.find((each) => each.object === object) ?? same[0] ?? ofHost[0];
  const scheme = rule ? rule.request.scheme : request.scheme;
  const { scheme: _old, ...rest } = order;
  return { ...rest, ...(scheme && { scheme }), entrance: rule?.object ?? object };
}

/** Only the clients of a load balancer keep its port. The calls of workloads have their own probes. */
function portOrder(
  { object, entrance: { detail }, order }: EntranceProbe,
  model: Application,
): PacketOrder | undefined {
  const { type } = (object as Service).spec;
  const { ports = [], clusterIP = 'None' } = (namesakeIn({ model }, object) as Service | undefined)?.spec ?? {};
  const renumbered =
    type === 'LoadBalancer' ? undefined : ports.find(({ name = '' }) => name === detail || ports.length === 1);
  const found = ports.find(({ port }) => port === order.port) ?? renumbered;
  const isOpen = type === 'LoadBalancer' || type === 'NodePort';
  if (!isOpen && (found === undefined || clusterIP === 'None')) return undefined;
  return { ...order, ...(found && { port: found.port }) };
}

function laterCall(old: CallProbe, model: Application, successors: Observed['successors']): Probe | undefined {
  const { address } = old;
  const caller = [...successors].find(([workload]) => idOf(workload.object) === idOf(old.object))?.[1];
  const sender = caller && readyPodOf(caller.object, model);
  if (caller === undefined || sender === undefined) return undefined;
  // A pod keeps the variables of its start.
  if (sender.metadata.uid === old.sender && address.variable !== undefined) return old;
  const alike = allAddressesOf(caller, model.around).filter((each) => deepEqual(each.place, address.place));
  const current =
    alike.find(({ host }) => host === address.host) ?? (address.variable === undefined ? undefined : alike[0]);
  return current && callProbe(caller, current, model);
}
