// Marks on the card of an existing object what Apply would change: its values, its tags and its pods.
import type { Card, PodTile, Tag, ValueChange, WorkloadFacts } from '../diagram-types.ts';
import type { Scaling } from './draft-types.ts';

const SCALED_KINDS: ReadonlySet<string> = new Set(['Deployment', 'StatefulSet', 'ReplicaSet', 'ReplicationController']);

/** `planned` is the card of the same object in the diagram of the files. */
export function changedCard(live: Card, planned: Card, scaling: Scaling | undefined): Card {
  const changes = [
    ...(scaling === undefined ? [] : change('replicas', [String(scaling.from)], [String(scaling.to)])),
    ...change('image', live.images, planned.images),
    ...change(live.role === 'service' ? 'selector' : 'labels', live.labels, planned.labels),
    ...change('type', [live.serviceType ?? ''], [planned.serviceType ?? '']),
    // The facts of a bare pod only count the pods that share its card.
    ...(live.kind === 'Pod' ? [] : change('facts', ownFacts(live), ownFacts(planned))),
  ];
  const workload = live.workload && scaling ? scaled(live.workload, planned, scaling) : live.workload;
  return changes.length === 0 ? live : { ...live, changes, ...(workload && { workload }) };
}

/**
 * Without a forecast, the two cards must tell. A manifest that leaves its replicas to an autoscaler says nothing about
 * them, and only a StatefulSet is known to lose its last pods.
 */
export function scalingBetween(live: Card, planned: Card): Scaling | undefined {
  const isAutoscaled = planned.tags.some(({ role }) => role === 'autoscaler');
  if (!live.workload || !planned.workload || isAutoscaled || !SCALED_KINDS.has(live.kind)) return undefined;
  const { pods, podCount } = live.workload;
  const [from, to] = [podCount - pods.filter((pod) => !isActive(pod)).length, planned.workload.podCount];
  if (from === to || pods.some(({ isOld }) => isOld)) return undefined;
  const removed = live.kind === 'StatefulSet' || to === 0 ? pods.slice(to).map(({ name }) => name) : [];
  return { from, to, removed };
}

/** `isChanged` tells whether Apply would create or change the object with a key. */
export function draftTags(
  live: readonly Tag[],
  planned: readonly Tag[],
  isChanged: (key: string) => boolean,
): readonly Tag[] {
  if (![...live, ...planned].some(({ key }) => isChanged(key))) return live;
  const kept = live.map((tag): Tag => {
    const text = planned.find(({ key }) => key === tag.key)?.text ?? 'none';
    return text === tag.text || !isChanged(tag.key) ? tag : { ...tag, text: `${tag.text} → ${text}`, draft: 'changed' };
  });
  const added = planned.filter(({ key }) => isChanged(key) && !live.some((tag) => tag.key === key));
  return [...kept, ...added.map((tag): Tag => ({ ...tag, draft: 'added' }))];
}

function ownFacts({ facts, serviceType }: Card): readonly string[] {
  return facts.filter((fact) => fact !== serviceType && fact !== 'no selector');
}

/** It names only the items that differ. */
function change(
  field: ValueChange['field'],
  before: readonly string[] = [],
  after: readonly string[] = [],
): readonly ValueChange[] {
  const from = before.filter((item) => !after.includes(item));
  const to = after.filter((item) => !before.includes(item));
  if (from.length + to.length === 0) return [];
  const [old, next] = from.length === 0 || to.length === 0 ? [before, after] : [from, to];
  return [{ field, from: old.join(', ') || 'none', to: next.join(', ') || 'none' }];
}

function isActive({ state }: PodTile): boolean {
  return state !== 'stopping' && state !== 'done';
}

/** The cluster may already have some of the new pods, because the draft follows an Apply a moment later. */
function scaled(facts: WorkloadFacts, planned: Card, { from, to, removed }: Scaling): WorkloadFacts {
  const present = Math.max(from, facts.pods.filter(isActive).length);
  const added = (planned.workload?.pods ?? [])
    .slice(present, to)
    .filter(({ key }) => !facts.pods.some((pod) => pod.key === key));
  const kept = facts.pods.map((pod): PodTile => (removed.includes(pod.name) ? { ...pod, isRemoved: true } : pod));
  return { ...facts, pods: [...kept, ...added], podCount: facts.podCount + Math.max(0, to - present) };
}
