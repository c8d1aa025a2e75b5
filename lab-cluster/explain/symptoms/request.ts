// Takes the causes out of the path of a request. What happened to its packets stays.
import type { Call, Candidate, PolicyGate } from '../../pictures/request/request-types.ts';

export function callWithoutCauses({ lookup, egress, ingress, pods, route, ...call }: Call): Call {
  const forwarded = route?.forwarded && { path: route.forwarded.path, isRewritten: route.forwarded.isRewritten };
  return {
    ...call,
    lookup: lookup && { ...lookup, gate: plainGate(lookup.gate), meant: undefined },
    egress: plainGate(egress),
    ingress: plainGate(ingress),
    pods: selected(pods),
    route: route && { ...route, forwarded, pods: route.pods && selected(route.pods) },
  };
}

function plainGate(gate: PolicyGate | undefined): PolicyGate | undefined {
  return gate && { ...gate, found: undefined };
}

function selected(pods: readonly Candidate[]): readonly Candidate[] {
  return pods
    .filter(({ role }) => role !== 'unselected')
    .map(({ lacksPort, ...pod }) => (lacksPort ? { ...pod, reason: 'not in the rules' } : pod));
}
