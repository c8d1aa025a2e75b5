// Compares the versions of the EndpointSlices that a pass wrote, and finds why each address came or left.
import type { Service } from '../../api/core/service/types.ts';
import type { Endpoint, EndpointSlice } from '../../api/discovery/endpoint-slice/types.ts';
import { isPodTerminal } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { matchesLabels, printSelector } from '../../api/shared/selectors/selector.ts';
import type { SpanTree } from './span-tree.ts';
import { distinct } from './wording.ts';
import type { SpanRow } from '../view-model/picture-types.ts';
import { slicesSynced } from '../../components/controllers/endpoints/decisions.ts';

/**
 * `joined` and `recovered` add addresses. `withheld`: a pod matches, but is not ready yet. `empty`: a new Service has
 * no pods.
 */
export type EndpointChange =
  | 'selector'
  | 'ports'
  | 'joined'
  | 'recovered'
  | 'deleted'
  | 'finished'
  | 'relabelled'
  | 'unready'
  | 'withheld'
  | 'empty';

export function takesTraffic({ conditions }: Endpoint): boolean {
  return conditions?.ready !== false;
}

/** The Service's selector before the action, if the action changed it. */
export function formerSelector(tree: SpanTree, span: SpanRow): string | undefined {
  const write = tree.trigger(span);
  const before = write?.object === span.object ? tree.versions<Service>(write).before : undefined;
  const former = before && printSelector({ matchLabels: before.spec.selector ?? {} });
  return former === currentSelector(tree, span) ? undefined : former;
}

export function currentSelector(tree: SpanTree, span: SpanRow): string {
  return printSelector({ matchLabels: tree.facts(span, slicesSynced)?.selector ?? {} });
}

/** The names of the affected pods, by the kind of change. */
export function endpointChanges(tree: SpanTree, span: SpanRow): ReadonlyMap<EndpointChange, readonly string[]> {
  const changes = new Map<EndpointChange, string[]>();
  if (formerSelector(tree, span) !== undefined) return changes.set('selector', []);
  const versions = tree.writes(span).map((write) => tree.versions<EndpointSlice>(write));
  const byPod = (side: 'before' | 'after') =>
    new Map(versions.flatMap((each) => each[side]?.endpoints ?? []).map((each) => [each.targetRef?.uid, each]));
  const [before, after] = [byPod('before'), byPod('after')];
  for (const [uid, endpoint] of new Map([...before, ...after])) {
    const change = changeOf(tree, span, before.get(uid), after.get(uid));
    if (change === undefined) continue;
    if (!changes.has(change)) changes.set(change, []);
    changes.get(change)?.push(endpoint.targetRef?.name ?? '');
  }
  if (changes.size > 0 || versions.length === 0) return changes;
  const ports = (side: 'before' | 'after'): string =>
    distinct(versions.flatMap((each) => each[side]?.ports?.map(({ port }) => port) ?? [])).join();
  if (before.size > 0 && after.size > 0 && ports('before') !== ports('after')) return changes.set('ports', []);
  return tree.facts(span, slicesSynced)?.slices === 0 ? changes.set('empty', []) : changes;
}

function changeOf(
  tree: SpanTree,
  span: SpanRow,
  before: Endpoint | undefined,
  after: Endpoint | undefined,
): EndpointChange | undefined {
  const [had, has] = [before !== undefined && takesTraffic(before), after !== undefined && takesTraffic(after)];
  if (had === has) {
    if (has) return before?.addresses[0] === after?.addresses[0] ? undefined : 'joined';
    return before === undefined && !after?.conditions?.terminating ? 'withheld' : undefined;
  }
  const { namespace, name, uid } = (after ?? before)?.targetRef ?? {};
  const podAt = (timeUs: number): Pod | undefined => {
    const pod = tree.source.objectAt<Pod>(`pods/${namespace}/${name}`, timeUs);
    return pod?.metadata.uid === uid ? pod : undefined;
  };
  if (has) return before && podAt(tree.spans[0]?.startUs ?? 0)?.status.podIP ? 'recovered' : 'joined';
  if (after) return after.conditions?.terminating ? 'deleted' : 'unready';
  const pod = podAt(span.startUs);
  if (pod === undefined || pod.metadata.deletionTimestamp) return 'deleted';
  if (isPodTerminal(pod)) return 'finished';
  return matchesLabels(tree.facts(span, slicesSynced)?.selector, pod.metadata.labels) ? 'unready' : 'relabelled';
}
