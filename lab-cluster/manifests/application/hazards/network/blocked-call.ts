// The NetworkPolicies block a connection that the objects ask for: from a workload or an Ingress, through a Service, to
// its pods.
import type { Service, ServicePort } from '../../../../api/core/service/types.ts';
import type { Ingress } from '../../../../api/networking/ingress/types.ts';
import type { NetworkPolicy } from '../../../../api/networking/network-policy/kind.ts';
import { listed } from '../../../../base/text/phrases.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording, mistakeOf } from '../../finding.ts';
import { addressLink, allAddressesOf } from '../../links/address-link.ts';
import { isUnreadable } from '../../look-up.ts';
import type { Finding, Mistake } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';
import type { Surroundings } from '../../surroundings.ts';
import { wordsOf } from '../../wording.ts';
import { type Workload, workloadOf } from '../../workload.ts';
import { nameOf } from '../reading/neighbours.ts';
import { forWorkloads } from '../reading/pod-rule.ts';
import { isTopLevel } from '../reading/replicas.ts';
import { canPoliciesBlock } from './ignored-policy.ts';
import { policyNote } from './policy-note.ts';
import {
  allowsPeer,
  allowsPort,
  type Direction,
  podPortOf,
  policiesFor,
  type PolicyRule,
  type Port,
  rulesOf,
  workloadsOf,
} from './policy-reach.ts';

/** Simplified: a Service with more workloads counts as reachable. */
const MAX_WORKLOADS = 10;

type Blockers = Pick<Finding, 'because' | 'note'>;

const causes = defineWording({
  nearestRule: (evidence: {
    policies: readonly NetworkPolicy[];
    direction: Direction;
    peer: Workload;
    port: Port;
    admitted: readonly boolean[][];
  }) => {
    const { policies, direction, peer, port, admitted } = evidence;
    return { note: policyNote(policies, direction, { peer, port, admitted }) };
  },
  callBlocked: ({ service, blockers }: { service: Service; blockers: Blockers }) => ({
    state: `cannot reach ${service.metadata.name}`,
    because: `it calls ${nameOf(service)}, and ${wordsOf(blockers.because)}`,
    repair: safe('Add a rule that allows this connection'),
  }),
  controllerBlocked: ({
    service,
    blockers,
    lacksPeer,
  }: {
    service: Service;
    blockers: Blockers;
    lacksPeer: Blockers | undefined;
  }) => ({
    state: `cannot reach ${service.metadata.name}`,
    because: `its controller calls the pods of ${nameOf(service)} from another namespace, and ${wordsOf(blockers.because)}`,
    repair: safe(
      lacksPeer
        ? 'Add an ingress rule with a namespaceSelector for the namespace of the controller'
        : 'Allow the port of the pods in an ingress rule that admits the controller',
    ),
  }),
  isolated: (evidence: {
    direction: Direction;
    names: readonly string[];
    workload: Workload;
    policies: readonly NetworkPolicy[];
  }) => {
    const { direction, names, workload, policies } = evidence;
    return {
      because: `no ${direction.toLowerCase()} rule of NetworkPolicy ${listed(names)} allows that for ${nameOf(workload.object)}`,
      note: { field: policies[0] && { object: policies[0], path: ['spec', direction.toLowerCase()] } },
    };
  },
});

export const blockedCall = defineRule<Finding>(
  forWorkloads(function* (caller, around) {
    if (!hasPolicies(around) || !isTopLevel(caller.object) || caller.spec.hostNetwork === true) return;
    const reported = new Set<string>();
    for (const address of allAddressesOf(caller, around)) {
      const link = address.use === 'mention' ? undefined : addressLink(caller, address, around);
      const [service] = (link?.state === 'whole' ? link.targets : []) as readonly Service[];
      if (link === undefined || service?.kind !== 'Service' || reported.has(nameOf(service))) continue;
      const ports = (service.spec.ports ?? []).filter(
        ({ port }) => address.port === undefined || address.isUsualPort === true || port === address.port,
      );
      const mistake = droppedCall(caller, service, ports, around);
      if (mistake === undefined) continue;
      reported.add(nameOf(service));
      yield { ...mistake, path: link.path };
    }
  }),
);

/**
 * The calls that a workload was seen to make without an answer, and that the policies explain. Its settings need not
 * name them.
 */
export function droppedSeenCalls(around: Surroundings): readonly Mistake[] {
  return around.calls.flatMap(({ from, to, hasFailed, isAssumed }) => {
    if (!hasFailed || isAssumed === true) return [];
    const [[object], [service]] = [around.named(from), around.named<Service>(to)];
    const caller = object && workloadOf(object);
    if (caller === undefined || service === undefined || caller.spec.hostNetwork === true) return [];
    const finding = droppedCall(caller, service, service.spec.ports ?? [], around);
    return finding === undefined ? [] : mistakeOf(finding);
  });
}

function droppedCall(
  caller: Workload,
  service: Service,
  ports: readonly ServicePort[],
  around: Surroundings,
): Finding | undefined {
  const blockers = blockersOf(service, ports, around, (server, port) => {
    const between = (own: Workload, direction: Direction, peer: Workload): Blockers | undefined => {
      const admits = (rule: PolicyRule, policy: NetworkPolicy): boolean =>
        allowsPeer(rule, policy, { namespace: peer.object.metadata.namespace, labels: peer.labels }, around);
      const found = isolation(own, direction, (rule, policy) => allowsPort(rule, port) && admits(rule, policy), around);
      if (found === undefined) return undefined;
      const policies = policiesFor(own, direction, around);
      const admitted = policies.map((policy) => rulesOf(policy, direction).map((rule) => admits(rule, policy)));
      return { ...found, ...causes.nearestRule({ policies, direction, peer, port, admitted }) };
    };
    return between(caller, 'Egress', server) ?? between(server, 'Ingress', caller);
  });
  return (
    blockers && {
      ...blockers,
      name: 'policy-blocks-call',
      outcome: 'may-fail',
      object: caller.object,
      path: ['spec'],
      ...causes.callBlocked({ service, blockers }),
      other: service,
    }
  );
}

export const blockedIngress = defineRule<Finding, Ingress>({
  kinds: ['Ingress'],
  *find(object, around) {
    if (!hasPolicies(around)) return;
    const { namespace } = object.metadata;
    // The controller runs in a namespace of its own, unless a rule selects pods that look like one.
    const admitsController = ({ peers }: PolicyRule): boolean =>
      peers.length === 0 ||
      peers.some(
        ({ podSelector = {}, namespaceSelector, ipBlock }) =>
          (namespaceSelector ?? ipBlock) !== undefined ||
          around
            .selected(namespace, podSelector)
            .some(({ spec }) => /ingress|traefik|envoy|haproxy|kong/.test(spec.containers[0]?.image ?? '')),
      );
    for (const [index, { http }] of (object.spec.rules ?? []).entries()) {
      for (const [place, { backend }] of (http?.paths ?? []).entries()) {
        const [service] = around.named<Service>({ kind: 'Service', namespace, name: backend.service?.name ?? '' });
        const { number, name } = backend.service?.port ?? {};
        const ports = (service?.spec.ports ?? []).filter((port) => (name ? port.name === name : port.port === number));
        const blockers =
          service &&
          blockersOf(service, ports, around, (server, port) =>
            isolation(server, 'Ingress', (rule) => allowsPort(rule, port) && admitsController(rule), around),
          );
        if (service === undefined || blockers === undefined) continue;
        const lacksPeer = blockersOf(service, ports, around, (server) =>
          isolation(server, 'Ingress', admitsController, around),
        );
        yield {
          ...blockers,
          name: 'policy-blocks-call',
          outcome: 'may-fail',
          object,
          path: ['spec', 'rules', index, 'http', 'paths', place, 'backend'],
          ...causes.controllerBlocked({ service, blockers, lacksPeer }),
          other: service,
        };
        return;
      }
    }
  },
});

function hasPolicies(around: Surroundings): boolean {
  return around.ofKind('NetworkPolicy').length > 0 && !isUnreadable({ kind: 'NetworkPolicy', name: '' }, around);
}

/** Defined if every one of the ports is blocked at every workload of the Service. */
function blockersOf(
  service: Service,
  ports: readonly ServicePort[],
  around: Surroundings,
  blocks: (server: Workload, port: Port) => Blockers | undefined,
): Blockers | undefined {
  const servers = workloadsOf(service, around);
  if (servers.length > MAX_WORKLOADS || !canPoliciesBlock(around)) return undefined;
  const results = servers.flatMap((server) =>
    ports.map((port) => {
      const target = podPortOf(port, server);
      return target && blocks(server, target);
    }),
  );
  return results.includes(undefined) ? undefined : results[0];
}

/** Defined if policies isolate the workload and none of their rules fits. */
function isolation(
  workload: Workload,
  direction: Direction,
  fits: (rule: PolicyRule, policy: NetworkPolicy) => boolean,
  around: Surroundings,
): Blockers | undefined {
  const policies = policiesFor(workload, direction, around);
  if (policies.length === 0 || policies.some((policy) => rulesOf(policy, direction).some((rule) => fits(rule, policy))))
    return undefined;
  const names = [...new Set(policies.map(({ metadata }) => metadata.name))];
  return causes.isolated({ direction, names, workload, policies });
}
