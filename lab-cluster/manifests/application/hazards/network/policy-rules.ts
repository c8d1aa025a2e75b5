// Rules of a NetworkPolicy that miss what they are meant for: the port of a Service, or pods of another namespace.
import type { IntOrString } from '../../../../api/core/pod/spec/container.ts';
import type { Service } from '../../../../api/core/service/types.ts';
import type { NetworkPolicy, NetworkPolicyPeer } from '../../../../api/networking/network-policy/kind.ts';
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import type { LabelSelector } from '../../../../api/shared/selectors/label-selector.ts';
import { selectorText } from '../../../../api/shared/selectors/selector.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import { calledServices } from '../../links/called-services.ts';
import { isUnreadable } from '../../look-up.ts';
import type { Finding } from '../../model-types.ts';
import { replacement } from '../../named-link.ts';
import { defineRule } from '../../rule.ts';
import type { Surroundings } from '../../surroundings.ts';
import type { Workload } from '../../workload.ts';
import { nameOf } from '../reading/neighbours.ts';
import type { Hazard } from '../reading/pod-rule.ts';
import {
  allowsPort,
  type Direction,
  NAMESPACE_NAME,
  namespaceLabels,
  podPortOf,
  policiesFor,
  type PolicyRule,
  type Port,
  rulesOf,
  servicesOf,
  workloadsIn,
} from './policy-reach.ts';

/** Label values of add-ons, and the namespace in which each usually runs. */
const ADD_ONS: ReadonlyMap<string, string> = new Map([
  ['ingress-nginx', 'ingress-nginx'],
  ['nginx-ingress', 'nginx-ingress'],
  ['traefik', 'traefik'],
  ['istio-ingressgateway', 'istio-system'],
]);
/** It finds its targets through the API, so no setting names them. */
const SCRAPER = 'prometheus';
/** Simplified: the ports of a rule are compared with those of this many workloads. */
const MAX_WORKLOADS = 20;

const causes = defineWording({
  portOfService: ({
    service,
    number,
    target,
    path,
  }: {
    service: Service;
    number: IntOrString | undefined;
    target: Port;
    path: Path;
  }) => ({
    state: `blocks the connections to ${nameOf(service)}`,
    because: `${number} is the port of ${nameOf(service)}, and a policy sees the port of the pod, which is ${target.number}`,
    repair: replacement({ path }, target.number, safe(`Write ${target.number}`)),
  }),
  hasRuleAllowsNothing: () => ({ state: 'has a rule that allows nothing' }),
  namespaceLabelMissing: ({ value, key, at }: { value: string; key: string; at: Path }) => ({
    because: `namespace ${value} has no label ${key}; Kubernetes puts its name into ${NAMESPACE_NAME}`,
    repair: { ...safe(`Select ${NAMESPACE_NAME}: ${value}`), edits: [{ op: 'rename', path: at, key: NAMESPACE_NAME }] },
  }),
  peerElsewhere: (evidence: { podSelector: LabelSelector; known: string | undefined; home: string; path: Path }) => {
    const { podSelector, known, home, path } = evidence;
    return {
      because: `without a namespaceSelector the rule selects only pods of its own namespace, and the pods with ${selectorText(podSelector)} ${known === undefined ? 'usually run' : 'are'} in ${home}`,
      repair: {
        ...safe(`Add a namespaceSelector for ${home} to the same item`),
        edits: [
          { op: 'set', path: [...path, 'namespaceSelector'], value: { matchLabels: { [NAMESPACE_NAME]: home } } },
        ],
      },
    };
  },
});

export const policyRules = defineRule<Finding, NetworkPolicy>({
  kinds: ['NetworkPolicy'],
  *find(object, around) {
    for (const direction of ['Ingress', 'Egress'] as const) {
      for (const [index, rule] of rulesOf(object, direction).entries()) {
        const at = ['spec', direction.toLowerCase(), index];
        const peers = rule.peers.flatMap(
          (peer, place) =>
            missedPeer(peer, [...at, direction === 'Ingress' ? 'from' : 'to', place], object, direction, around) ?? [],
        );
        for (const hazard of [...servicePorts(object, direction, rule, at, around), ...peers])
          yield { ...hazard, object };
      }
    }
  },
});

function* servicePorts(
  policy: NetworkPolicy,
  direction: Direction,
  rule: PolicyRule,
  at: Path,
  around: Surroundings,
): Iterable<Hazard> {
  if (rule.ports.length === 0) return;
  const { namespace } = policy.metadata;
  const selectors =
    direction === 'Ingress'
      ? [policy.spec.podSelector]
      : rule.peers.flatMap((peer) => (peer.namespaceSelector ? [] : (peer.podSelector ?? [])));
  const servers = selectors.flatMap((selector) => workloadsIn(namespace, selector, around));
  if (servers.length > MAX_WORKLOADS) return;
  const routes = servers.flatMap((server) =>
    servicesOf(server, around).flatMap((service) =>
      (service.spec.ports ?? []).map((port) => ({ server, service, port, target: podPortOf(port, server) })),
    ),
  );
  const isDeclared = (number: unknown, { containers }: Workload): boolean =>
    containers.some(({ container }) => container.ports?.some(({ containerPort }) => containerPort === number));
  for (const [index, { port: number }] of rule.ports.entries()) {
    if (routes.some(({ target }) => target?.number === number) || servers.some((server) => isDeclared(number, server)))
      continue;
    const { server, service, target } = routes.find(({ port }) => port.port === number) ?? {};
    if (server === undefined || service === undefined || target === undefined) continue;
    const others = direction === 'Ingress' ? policiesFor(server, direction, around) : [policy];
    if (
      others.some((one) =>
        rulesOf(one, direction).some(
          (other) => (other.ports.length > 0 || other.peers.length === 0) && allowsPort(other, target),
        ),
      )
    )
      continue;
    const path = [...at, 'ports', index, 'port'];
    yield {
      name: 'policy-has-service-port',
      outcome: 'fails',
      path,
      other: service,
      ...causes.portOfService({ service, number, target, path }),
    };
  }
}

function missedPeer(
  { podSelector, namespaceSelector }: NetworkPolicyPeer,
  path: Path,
  { metadata, spec }: NetworkPolicy,
  direction: Direction,
  around: Surroundings,
): Hazard | undefined {
  const effect = { name: 'policy-misses-peer', outcome: 'may-fail', ...causes.hasRuleAllowsNothing() } as const;
  if (namespaceSelector !== undefined) {
    const pairs = Object.entries(namespaceSelector.matchLabels ?? {});
    const [key, value] = (pairs.length === 1 && pairs[0]) || [];
    if (
      key === undefined ||
      value === undefined ||
      key === NAMESPACE_NAME ||
      around.index(namespacePairs).has(`${key}=${value}`)
    )
      return undefined;
    // The rule for DNS has a warning of its own.
    if (value === 'kube-system' || namespaceLabels(value, around) === undefined) return undefined;
    const at = [...path, 'namespaceSelector', 'matchLabels', key];
    return { ...effect, path: at, ...causes.namespaceLabelMissing({ value, key, at }) };
  }
  const values = Object.values(podSelector?.matchLabels ?? {});
  if (podSelector === undefined || values.length === 0 || around.selected(metadata.namespace, podSelector).length > 0)
    return undefined;
  // Labels such as app=api recur in unrelated namespaces, and the repair would let those pods in.
  const own = workloadsIn(metadata.namespace, spec.podSelector, around);
  const isAddOn = values.some((value) => ADD_ONS.has(value) || value === SCRAPER);
  const isMeant = (peer: Workload): boolean =>
    isAddOn ||
    own.some((guarded) => (direction === 'Ingress' ? calls(peer, guarded, around) : calls(guarded, peer, around)));
  const known = around.selected(undefined, podSelector).find(isMeant)?.object.metadata.namespace;
  const home = known ?? values.map((value) => ADD_ONS.get(value)).find((one) => one !== undefined);
  if (
    home === undefined ||
    home === metadata.namespace ||
    values.includes('kube-dns') ||
    isUnreadable({ kind: 'Pod', name: '' }, around)
  )
    return undefined;
  return { ...effect, path: [...path, 'podSelector'], ...causes.peerElsewhere({ podSelector, known, home, path }) };
}

/** Whether the caller's settings name a Service of the server, or the caller was seen to call one. */
function calls({ object }: Workload, server: Workload, around: Surroundings): boolean {
  const services = new Set<KubeObject>(servicesOf(server, around));
  return [...calledServices.find(object, around)].some(({ targets }) => targets.some((target) => services.has(target)));
}

function namespacePairs(around: Surroundings): ReadonlySet<string> {
  return new Set(
    around
      .ofKind('Namespace')
      .flatMap(({ metadata }) => Object.entries(metadata.labels ?? {}).map(([key, value]) => `${key}=${value}`)),
  );
}
