// The pods that could have got a call, and those that a user might expect to.
import { isPodReady, isPodTerminal } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Service } from '../../../api/core/service/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { matchesLabels } from '../../../api/shared/selectors/selector.ts';
import { lacksEndpoints } from '../../../components/network/walk-words.ts';
import { likenessOf, stemOf } from '../../../manifests/application/near-miss.ts';
import type { PodState } from '../../../pictures/diagram-types.ts';
import type { Candidate, PathPod, PathService } from '../../../pictures/request/request-types.ts';
import { judgedState } from '../../view-model/judged-state.ts';
import { addressIn, type CallFacts, declaresPort } from './call-facts.ts';
import type { PathSource } from './path-source.ts';

export function pathPod(source: PathSource, pod: Pod): PathPod {
  return {
    object: `pods/${keyOf(pod)}`,
    node: pod.spec.nodeName ?? '',
    address: pod.status.podIP ?? '',
    ...source.lookOf(pod),
  };
}

/** `rivals`: the other Services that share the requests of the proxy's rule. */
export function candidatesOf(
  call: CallFacts,
  band: PathService | undefined,
  rivals: readonly Service[],
): readonly Candidate[] {
  const { ruled, named, parent, way } = call;
  const service = ruled ?? parent?.backend ?? (way.length > 0 ? named : undefined);
  const chosen = chosenPod(call);
  const others = service === undefined ? [] : podsAround(call, service, offeredAddresses(call), band);
  const ofRivals = rivals
    .flatMap((rival) => podsAround(call, rival, undefined))
    .filter(({ role }) => role === 'candidate');
  // Of several roles of a pod, the last one counts.
  const all = [
    ...new Map([...others, ...ofRivals, ...(chosen ? [chosen] : [])].map((pod) => [pod.object, pod])).values(),
  ];
  return all.sort((one, other) => (one.object < other.object ? -1 : 1));
}

/** `offered` are the addresses that the sender could choose from. Undefined: those of all ready pods. */
export function podsAround(
  call: CallFacts,
  service: Service,
  offered: readonly string[] | undefined,
  band?: PathService,
): readonly Candidate[] {
  const { source } = call;
  const living = call.pods.filter((pod) => !isPodTerminal(pod));
  const selected = living.filter((pod) => selects(service, pod));
  const own = selected.map((pod): Candidate => {
    const isOffered = offered?.includes(pod.status.podIP ?? '') ?? unreadiness(pod) === undefined;
    return {
      ...pathPod(source, pod),
      role: isOffered ? 'candidate' : 'skipped',
      state: unreadyState(call, pod),
      ...(isOffered ? { reason: undefined } : exclusion(call, pod, band)),
    };
  });
  const near = living.filter((pod) => !selects(service, pod) && nearlyMatches(call, service, pod, selected.length));
  return [
    ...own,
    ...near.map(
      (pod): Candidate => ({
        ...pathPod(source, pod),
        role: 'unselected',
        state: unreadyState(call, pod),
        reason: difference(service, pod),
      }),
    ),
  ];
}

/** The archive may have dropped the pod's object, but the walk still names it. */
function chosenPod(call: CallFacts): Candidate | undefined {
  const { source, receiver, request, way, walk } = call;
  if (receiver !== undefined)
    return { ...pathPod(source, receiver), role: 'chosen', state: unreadyState(call, receiver) };
  if (request.pod === '') return undefined;
  const node = walk.outcome === 'dropped' ? '' : (way.at(-1)?.node ?? '');
  const workload = request.pod.slice(request.pod.indexOf('/') + 1);
  return {
    object: `pods/${request.pod}`,
    node,
    address: addressIn(request.endpoint),
    workload,
    colour: 1,
    role: 'chosen',
  };
}

function offeredAddresses({ walk: { chain, end }, ruled, named, lookup }: CallFacts): readonly string[] | undefined {
  if (chain !== undefined) return chain.rows.map(({ endpoint }) => addressIn(endpoint));
  if (end !== undefined && (lacksEndpoints(end) || (end.type === 'rule' && end.purpose?.type === 'no local endpoints')))
    return [];
  return ruled === undefined && named !== undefined ? lookup?.queries.at(-1)?.answers : undefined;
}

function unreadiness(pod: Pod): string | undefined {
  if (pod.metadata.deletionTimestamp !== undefined) return 'terminating';
  if (pod.spec.nodeName === undefined) return 'pending';
  return isPodReady(pod) ? undefined : 'not ready';
}

/** Only the judge tells a failing probe from a slow start, so it is asked about running pods. */
function unreadyState({ source, request }: CallFacts, pod: Pod): PodState | undefined {
  const state = judgedState(pod, undefined);
  if (state === 'ready') return undefined;
  const isUnclear = state === 'starting' && pod.status.phase === 'Running';
  return isUnclear ? judgedState(pod, source.why(`pods/${keyOf(pod)}`, request.startUs)) : state;
}

/** Why a pod was not offered. */
function exclusion({ named }: CallFacts, pod: Pod, band?: PathService): Pick<Candidate, 'reason' | 'lacksPort'> {
  const reason = unreadiness(pod);
  if (reason !== undefined) return { reason };
  if (band === undefined) return { reason: named?.spec.clusterIP === 'None' ? 'not in the answer' : 'no endpoint' };
  const { localPolicy, node, targetPort } = band;
  if (localPolicy !== undefined && pod.spec.nodeName !== node) return { reason: 'on another node' };
  const lacksPort = typeof targetPort === 'string' && !declaresPort(pod, targetPort);
  return lacksPort ? { reason: `no port ${targetPort}`, lacksPort } : { reason: 'not in the rules' };
}

function selects({ metadata, spec }: Service, pod: Pod): boolean {
  return pod.metadata.namespace === metadata.namespace && matchesLabels(spec.selector, pod.metadata.labels);
}

/** While the Service has pods, only a strong likeness counts, and no pod that serves another Service. */
function nearlyMatches({ services }: CallFacts, { metadata, spec }: Service, pod: Pod, selectedCount: number): boolean {
  const { name, namespace, labels = {}, ownerReferences = [] } = pod.metadata;
  const pairs = Object.entries(spec.selector ?? {});
  if (pairs.length === 0 || ownerReferences[0]?.kind === 'Job') return false;
  if (namespace !== metadata.namespace) return selectedCount === 0 && matchesLabels(spec.selector, labels);
  const isNamedAlike = `${name}-`.startsWith(`${stemOf(metadata.name)}-`);
  const isLabelledAlike = pairs.every(
    ([key, value]) => Object.values(labels).includes(value) || likenessOf(value, labels[key] ?? '') === 'typo',
  );
  const isFree = (): boolean => !services.some((other) => selects(other, pod));
  if (isNamedAlike || isLabelledAlike) return selectedCount === 0 || isFree();
  const sharesLabel = pairs.some(
    ([key, value]) => labels[key] === value || likenessOf(value, labels[key] ?? '') !== undefined,
  );
  const hasPort = spec.ports?.some(({ targetPort }) => declaresPort(pod, targetPort)) === true;
  return selectedCount === 0 && (sharesLabel || hasPort) && isFree();
}

function difference({ spec }: Service, { metadata: { namespace, labels = {} } }: Pod): string {
  const [key, value] = Object.entries(spec.selector ?? {}).find(([name, wanted]) => labels[name] !== wanted) ?? [];
  if (key === undefined) return `namespace ${namespace}`;
  const shown = Object.hasOwn(labels, key) ? key : Object.keys(labels).find((name) => labels[name] === value);
  return shown === undefined ? `no label “${key}”` : `${shown}=${labels[shown]}`;
}
