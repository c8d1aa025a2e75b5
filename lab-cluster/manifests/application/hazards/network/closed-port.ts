// A NetworkPolicy opens a port that its pods don't have, and no rule opens one that their Service sends to.
import type { Service } from '../../../../api/core/service/types.ts';
import type { Ingress } from '../../../../api/networking/ingress/types.ts';
import type { NetworkPolicy } from '../../../../api/networking/network-policy/kind.ts';
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import { answerAt } from '../../listening.ts';
import { isUnreadable } from '../../look-up.ts';
import type { Finding } from '../../model-types.ts';
import { replacement } from '../../named-link.ts';
import { defineRule } from '../../rule.ts';
import type { Surroundings } from '../../surroundings.ts';
import type { Workload } from '../../workload.ts';
import { nameOf } from '../reading/neighbours.ts';
import { blockedCall, blockedIngress } from './blocked-call.ts';
import { canPoliciesBlock } from './ignored-policy.ts';
import { isPortClosed, podPortOf, rulesOf, servicesOf, workloadsIn } from './policy-reach.ts';

/** Simplified: a policy for more workloads isn't checked. */
const MAX_WORKLOADS = 20;

const causes = defineWording({
  otherPort: (evidence: { service: Service; opened: number; target: number; path: Path; isForAllPods: boolean }) => {
    const { service, opened, target, path, isForAllPods } = evidence;
    return {
      state: `blocks the connections to ${nameOf(service)}`,
      because: `it opens port ${opened}, but ${nameOf(service)} sends to port ${target} of the pods, and no rule opens that one`,
      repair: isForAllPods
        ? safe(`If clients must reach ${nameOf(service)}, add a rule for port ${target}`)
        : replacement({ path }, target, safe(`Write ${target}`)),
    };
  },
});

export const closedPort = defineRule<Finding, NetworkPolicy>({
  kinds: ['NetworkPolicy'],
  *find(object, around) {
    const servers = workloadsIn(object.metadata.namespace, object.spec.podSelector, around);
    if (servers.length > MAX_WORKLOADS || !canPoliciesBlock(around)) return;
    if (isUnreadable({ kind: 'NetworkPolicy', name: '' }, around)) return;
    const stray = strayPortOf(object, servers, around);
    if (stray === undefined) return;
    for (const server of servers) {
      for (const service of servicesOf(server, around)) {
        const targets = (service.spec.ports ?? []).map((port) => podPortOf(port, server));
        const target = targets[0]?.number;
        if (target === undefined || !targets.every((each) => each && isPortClosed(server, each, around))) continue;
        if (hasBlockedClient(service, around)) continue;
        const words = causes.otherPort({ ...stray, service, target, isForAllPods: admitsClientsToAllPods(object) });
        yield {
          name: 'policy-opens-other-port',
          outcome: 'may-fail',
          object,
          path: stray.path,
          other: service,
          ...words,
        };
        return;
      }
    }
  },
});

/** A policy that lets certain clients into a whole namespace may mean its port, such as that of a sidecar. */
function admitsClientsToAllPods(policy: NetworkPolicy): boolean {
  const { matchLabels = {}, matchExpressions = [] } = policy.spec.podSelector ?? {};
  const isForAllPods = Object.keys(matchLabels).length + matchExpressions.length === 0;
  return isForAllPods && rulesOf(policy, 'Ingress').every(({ peers }) => peers.length > 0);
}

/** The first port of the policy that none of its pods has. The port of their Service has a warning of its own. */
function strayPortOf(
  policy: NetworkPolicy,
  servers: readonly Workload[],
  around: Surroundings,
): { readonly opened: number; readonly path: Path } | undefined {
  const hasPort = (server: Workload, number: number): boolean =>
    !['closed', 'undeclared'].includes(answerAt(server, number, around).is) ||
    servicesOf(server, around).some(({ spec }) =>
      spec.ports?.some(({ port, targetPort }) => port === number || targetPort === number),
    );
  for (const [rule, { ports }] of rulesOf(policy, 'Ingress').entries()) {
    for (const [index, { port, endPort }] of ports.entries()) {
      if (typeof port !== 'number' || endPort !== undefined || servers.some((each) => hasPort(each, port))) continue;
      return { opened: port, path: ['spec', 'ingress', rule, 'ports', index, 'port'] };
    }
  }
  return undefined;
}

/** If the objects name a client of the Service, that client has the warning. */
function hasBlockedClient(service: Service, around: Surroundings): boolean {
  const ofWorkloads = around.objects.flatMap((each) => [...blockedCall.find(each, around)]);
  const ofIngresses = around.ofKind<Ingress>('Ingress').flatMap((each) => [...blockedIngress.find(each, around)]);
  return [...ofWorkloads, ...ofIngresses].some(({ other }) => other === service);
}
