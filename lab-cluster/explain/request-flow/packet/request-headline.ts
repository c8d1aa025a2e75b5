// The headline of a request: why it failed, or which pod answered and by which way.
import { listed } from '../../../base/text/phrases.ts';
import type { Flow, Phrase } from '../../../pictures/flow-types.ts';
import { answeringCall, chosenPod, isOnlyLookup } from '../../../pictures/request/connections.ts';
import type { Call, PathEntry, PathLookup, RequestPath } from '../../../pictures/request/request-types.ts';
import type { StepDraft } from '../step-rule.ts';
import { nameOf, say, strong } from '../wording.ts';

const ENTRIES: Partial<Record<PathEntry['kind'], string>> = {
  'cloud balancer': 'the load balancer',
  MetalLB: 'MetalLB',
  hostPort: 'a hostPort',
  'port-forward': 'a port-forward tunnel',
};

export function requestHeadline(
  path: RequestPath,
  { sentence, caveat, isFailed }: StepDraft,
): NonNullable<Flow['headline']> {
  return {
    sentence: isFailed ? say`${sentence}${dropText(path)}` : (answerLine(path) ?? sentence),
    ...(caveat && { caveat }),
    ...(isFailed && { isFailed }),
  };
}

/** Names the policies that have dropped the request, and what they admit. */
function dropText({ calls, failure }: RequestPath): string {
  const { lookup, egress, ingress } = calls[failure?.call ?? 0] ?? {};
  const gate = [lookup?.gate, egress, ingress].find((each) => each?.result === 'dropped');
  return gate
    ? ` Policy ${listed(gate.policies.map(nameOf), 3)}: ${gate.admits}${gate.found ? `; the connection has ${gate.found}` : ''}.`
    : '';
}

function answerLine(path: RequestPath): Phrase | undefined {
  const [first] = path.calls;
  if (first.lookup?.addresses.length && isOnlyLookup(first))
    return say`The name ${strong(first.lookup.asked)} resolves to ${listed(first.lookup.addresses, 3)}${recordText(first.lookup)}.`;
  const call = path.calls[answeringCall(path)] ?? first;
  const pod = chosenPod(call);
  const { kind, status } = call.answer;
  if (pod === undefined || (kind !== 'answered' && kind !== 'connected')) return undefined;
  const choices = call.pods.filter(({ role }) => role === 'chosen' || role === 'candidate').length;
  const did = kind === 'connected' ? 'was reached' : `answered${status ? ` ${status}` : ''}`;
  const answered = say`${strong(`Pod ${nameOf(pod.object)}`)}${choices > 1 ? `, one of ${choices},` : ''} ${did}`;
  if (pod.object === path.client.pod?.object && call.service === undefined)
    return say`${answered} from within: the containers of a pod share one network, with its ports and localhost.`;
  const way = [...stationsOf(first), ...(call === first ? [] : stationsOf(call))];
  return say`${answered}, ${way.length > 0 ? `through ${listed(way, 6)}` : 'directly at its own address'}.`;
}

function recordText({ record }: PathLookup): string {
  if (record === undefined) return '';
  return record.kind === 'headless'
    ? ': a headless Service answers with pod addresses'
    : `, as an alias of ${record.alias}`;
}

function stationsOf({ entry, service, route, ingress }: Call): readonly string[] {
  const entrance = entry && ENTRIES[entry.kind];
  const own = route?.object
    ? [`${route.object.startsWith('ingresses/') ? 'Ingress' : 'route'} ${nameOf(route.object)}`]
    : [entry && service?.nodePort && `node port ${service.nodePort}`, service && `Service ${nameOf(service.object)}`];
  const gate = ingress?.result === 'allowed' && `NetworkPolicy ${listed(ingress.policies.map(nameOf), 2)}`;
  return [entrance, ...own, gate].flatMap((station) => station || []);
}
