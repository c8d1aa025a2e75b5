// Tells what the NetworkPolicies of a namespace allow for a workload. What the objects leave open counts as allowed.
import type { Service } from '../../../../api/core/service/types.ts';
import type {
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
} from '../../../../api/networking/network-policy/kind.ts';
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import type { LabelSelector } from '../../../../api/shared/selectors/label-selector.ts';
import { type Labels, matchesSelector } from '../../../../api/shared/selectors/selector.ts';
import type { Surroundings } from '../../surroundings.ts';
import type { Workload } from '../../workload.ts';
import { isTopLevel } from '../reading/replicas.ts';

export type Direction = 'Ingress' | 'Egress';

export interface PolicyRule {
  readonly ports: readonly NetworkPolicyPort[];
  readonly peers: readonly NetworkPolicyPeer[];
}

/** The other end of a connection. */
interface Peer {
  readonly namespace: string | undefined;
  readonly labels: Labels;
}

export interface Port {
  readonly number: number;
  readonly protocol: string;
  readonly name?: string | undefined;
}

export const NAMESPACE_NAME = 'kubernetes.io/metadata.name';

export function rulesOf({ spec }: NetworkPolicy, direction: Direction): readonly PolicyRule[] {
  if (!spec.policyTypes?.includes(direction)) return [];
  if (direction === 'Ingress') return (spec.ingress ?? []).map(({ ports = [], from = [] }) => ({ ports, peers: from }));
  return (spec.egress ?? []).map(({ ports = [], to = [] }) => ({ ports, peers: to }));
}

/** The workloads that the user wrote, without their pods. Policies do not apply to pods in the network of the node. */
export function workloadsIn(
  namespace: string | undefined,
  selector: LabelSelector,
  around: Surroundings,
): readonly Workload[] {
  return around
    .selected(namespace, selector)
    .filter(({ object, spec }) => isTopLevel(object) && spec.hostNetwork !== true);
}

/** The policies that isolate the workload in this direction. */
export function policiesFor(
  { object }: Workload,
  direction: Direction,
  around: Surroundings,
): readonly NetworkPolicy[] {
  return (around.index(policiesByWorkload).get(object) ?? []).filter(({ spec }) =>
    spec.policyTypes?.includes(direction),
  );
}

function policiesByWorkload(around: Surroundings): ReadonlyMap<KubeObject, readonly NetworkPolicy[]> {
  const found = new Map<KubeObject, NetworkPolicy[]>();
  for (const policy of around.ofKind<NetworkPolicy>('NetworkPolicy')) {
    for (const { object } of workloadsIn(policy.metadata.namespace, policy.spec.podSelector, around)) {
      if (!found.has(object)) found.set(object, []);
      found.get(object)?.push(policy);
    }
  }
  return found;
}

export function allowsPort({ ports }: PolicyRule, { number, protocol, name }: Port): boolean {
  return (
    ports.length === 0 ||
    ports.some(({ port, endPort, protocol: own = 'TCP' }) => {
      if (own !== protocol) return false;
      return typeof port === 'number'
        ? port <= number && number <= (endPort ?? port)
        : port === undefined || port === name;
    })
  );
}

/** Whether policies isolate the workload, and none of their rules opens the port to any client. */
export function isPortClosed(workload: Workload, port: Port, around: Surroundings): boolean {
  const policies = policiesFor(workload, 'Ingress', around);
  const rules = policies.flatMap((policy) => rulesOf(policy, 'Ingress'));
  return policies.length > 0 && !rules.some((rule) => allowsPort(rule, port));
}

export function allowsPeer(
  { peers }: PolicyRule,
  policy: NetworkPolicy,
  { namespace, labels }: Peer,
  around: Surroundings,
): boolean {
  const home = policy.metadata.namespace;
  return (
    peers.length === 0 ||
    peers.some(({ podSelector = {}, namespaceSelector, ipBlock }) => {
      if (ipBlock !== undefined) return true;
      if (!matchesSelector(podSelector, labels)) return false;
      if (namespaceSelector === undefined)
        return home === namespace || namespace === undefined || (home === undefined && namespace !== 'kube-system');
      const known = namespaceLabels(namespace, around);
      const byName = namespaceSelector.matchLabels?.[NAMESPACE_NAME];
      if (known === undefined) return namespace === undefined || byName === undefined || byName === namespace;
      return known.some((one) => matchesSelector(namespaceSelector, one));
    })
  );
}

/**
 * The labels of each version of the namespace. Undefined if they are unknown. kube-system has only its name, unless a
 * user adds more.
 */
export function namespaceLabels(name: string | undefined, around: Surroundings): readonly Labels[] | undefined {
  if (name === undefined) return undefined;
  const versions = around
    .named({ kind: 'Namespace', name })
    .map(({ metadata }) => ({ ...metadata.labels, [NAMESPACE_NAME]: name }));
  return versions.length > 0 ? versions : name === 'kube-system' ? [{ [NAMESPACE_NAME]: name }] : undefined;
}

/** The port of the pods behind a port of the Service. */
export function podPortOf(
  port: NonNullable<Service['spec']['ports']>[number],
  { containers }: Workload,
): Port | undefined {
  const { targetPort = port.port, protocol = 'TCP' } = port;
  const declared = containers
    .flatMap(({ container }) => container.ports ?? [])
    .find((one) => one.name === targetPort || one.containerPort === targetPort);
  const number = typeof targetPort === 'number' ? targetPort : declared?.containerPort;
  return number === undefined ? undefined : { number, protocol, name: declared?.name };
}

export function servicesOf({ object }: Workload, around: Surroundings): readonly Service[] {
  return around.index(servicesByWorkload).get(object) ?? [];
}

export function workloadsOf({ metadata, spec: { selector = {} } }: Service, around: Surroundings): readonly Workload[] {
  return Object.keys(selector).length === 0 ? [] : workloadsIn(metadata.namespace, { matchLabels: selector }, around);
}

function servicesByWorkload(around: Surroundings): ReadonlyMap<KubeObject, readonly Service[]> {
  const found = new Map<KubeObject, Service[]>();
  for (const service of around.ofKind<Service>('Service')) {
    for (const { object } of workloadsOf(service, around)) {
      if (!found.has(object)) found.set(object, []);
      found.get(object)?.push(service);
    }
  }
  return found;
}
