// Says which pods an action has created, replaced, moved or removed. Workloads with the same change share a sentence.
import { isPodActive, isPodReady, podCondition } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { controllerOf } from '../../../api/shared/object/object.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { Phrase } from '../../../pictures/flow-types.ts';
import { listsBy, totalOf } from '../../../pictures/layout/lists.ts';
import { templateChange } from '../step-rules/workloads/template-change.ts';
import { topOwner } from '../owners.ts';
import { distinct, nameOf, say, strong } from '../wording.ts';
import type { Change } from './change.ts';
import type { Comparison } from './comparison.ts';
import { type PodFates, podPath } from './pod-fates.ts';
import { barePodChanges, inPlaceChanges, nodesOf, stagesText } from './single-pods.ts';
import { evictionsOf } from './evictions.ts';

type WorkloadChange = 'created' | 'removed' | 'scaled' | 'replaced' | 'moved' | 'lost' | 'ran';

interface Workload extends PodFates {
  readonly type: WorkloadChange;
  /** The number of its active pods. */
  readonly had: number;
  readonly has: number;
  /** Its pods were evicted, but neither they nor their replacements were ready. */
  readonly isAside: boolean;
  /** How its template has changed, as a clause. */
  readonly edit: string | undefined;
}

type Workloads = readonly [Workload, ...Workload[]];

interface Totals extends Pick<Workload, 'had' | 'has'> {
  /** The clause that says why the cluster has ended the pods. */
  readonly disruption: string;
}

export function podChanges(comparison: Comparison, fates: readonly PodFates[]): readonly Change[] {
  if (fates.length === 0) return [];
  const { source, tree, untilUs } = comparison;
  const activeAt = (timeUs: number) =>
    listsBy(source.listAt<Pod>('pods', timeUs).filter(isPodActive), (pod) =>
      topOwner(source, podPath(pod), pod, timeUs),
    );
  const [before, after] = [activeAt(tree.startUs), activeAt(untilUs)];
  const isBare = ({ owner }: PodFates): boolean => owner.startsWith('pods/');
  const workloads = fates
    .filter((each) => !isBare(each))
    .flatMap(
      (each) =>
        changedWorkload(comparison, each, before.get(each.owner) ?? [], after.get(each.owner)?.length ?? 0) ?? [],
    );
  const inPlace = inPlaceChanges(comparison, fates);
  const alike = [...listsBy(workloads, ({ type, isAside }) => `${type} ${isAside}`).values()];
  const bare = fates.filter(isBare);
  const removedOf = (group: readonly PodFates[]): readonly Pod[] => group.flatMap(({ removed }) => removed);
  const { shared, clauseOf } = evictionsOf([...alike.filter(([first]) => !first?.isAside), bare].map(removedOf));
  return [
    ...shared,
    ...alike.flatMap((group) => {
      const [first, ...others] = group;
      return first ? [changeOf(comparison, [first, ...others], clauseOf(removedOf(group)))] : [];
    }),
    ...barePodChanges(comparison, bare, clauseOf(removedOf(bare))),
    ...inPlace,
  ];
}

function changedWorkload(
  { source, tree, untilUs }: Comparison,
  fates: PodFates,
  former: readonly Pod[],
  has: number,
): Workload | undefined {
  const { owner, created, released, passed } = fates;
  const isBatch = /^(?:cron)?jobs\//.test(owner);
  const [before, after] = [tree.startUs, untilUs].map((timeUs) => source.objectAt(owner, timeUs));
  const isDeleted = after === undefined || after.metadata.deletionTimestamp !== undefined;
  // A pod that had finished, or was already Terminating, is no loss to its workload.
  const active = new Set(former.map(({ metadata }) => metadata.uid));
  const removed = fates.removed.filter(({ metadata }) => isDeleted || active.has(metadata.uid));
  if (created.length + removed.length + (isBatch ? passed.length : 0) === 0) return undefined;
  const had = former.length;
  const edit = before && after && templateChange(before, after);
  const isEvicted = removed.length > 0 && removed.every((pod) => podCondition(pod, 'DisruptionTarget'));
  const isAside = isEvicted && ![...former, ...created].some(isPodReady);
  const workload = { ...fates, removed, had, has, edit, isAside };
  if (isBatch && created.length + passed.length > 0) return { ...workload, type: 'ran' };
  if (isDeleted) return { ...workload, type: 'removed' };
  if (before === undefined) return { ...workload, type: 'created' };
  if (isEvicted && created.every(({ spec }) => !spec.nodeName)) return { ...workload, type: 'lost' };
  const isResized =
    removed.length + released.length === 0 ||
    valueAt(before, ['spec', 'replicas']) !== valueAt(after, ['spec', 'replicas']);
  if (created.length === 0 || had === 0 || (isResized && edit === undefined)) return { ...workload, type: 'scaled' };
  const left = new Set(removed.map(({ spec }) => spec.nodeName));
  const hasMoved = isEvicted && created.every(({ spec }) => spec.nodeName && !left.has(spec.nodeName));
  return { ...workload, type: hasMoved ? 'moved' : 'replaced' };
}

function changeOf(comparison: Comparison, all: Workloads, disruption: string): Change {
  const objects = all.map(({ owner }) => owner);
  const subject = all.length > 2 ? strong(counted(all.length, 'workload')) : comparison.subject(objects);
  const [had, has] = [totalOf(all, (each) => each.had), totalOf(all, (each) => each.has)];
  const [{ type, isAside }] = all;
  const sentence = sentenceOf(comparison, all, subject, { had, has, disruption });
  const isScheduled = type === 'ran' && objects.every((object) => object.startsWith('cronjobs/'));
  const weight = isScheduled || isAside ? 'detail' : type === 'lost' ? 'loss' : 'main';
  return { about: 'pods', type, weight, objects, sentence, ...(type !== 'ran' && { before: had, after: has }) };
}

function sentenceOf(comparison: Comparison, all: Workloads, subject: Phrase, { had, has, disruption }: Totals): Phrase {
  const [first] = all;
  const isOne = all.length === 1;
  const [created, removed] = [all.flatMap((each) => each.created), all.flatMap((each) => each.removed)];
  const ordinals = isOne ? placesText(comparison, first) : '';
  switch (first.type) {
    case 'created':
      return say`${subject} now ${isOne ? 'has' : 'have'} ${counted(has, created.filter(isPodReady).length === has ? 'ready pod' : 'pod')}${ordinals}${isOne ? stagesText(created) : ''}.`;
    case 'removed':
      return say`${subject} ${isOne ? 'was' : 'were'} deleted, along with ${counted(removed.length, 'pod')}.`;
    case 'scaled':
      if (had === has)
        return say`${subject} ${created.length > 0 ? `created ${counted(created.length, 'pod')}` : `removed ${counted(removed.length, 'pod')}`}.`;
      return say`${subject} went from ${counted(had, 'pod')} to ${has}${ordinals}${isOne ? editText(comparison, first) : ''}.`;
    case 'moved':
      return say`${subject} replaced ${counted(removed.length, 'pod')} on ${nodesOf(removed)} with ${created.length === 1 ? 'a new one' : 'new ones'} on ${nodesOf(created)}${disruption}.`;
    case 'lost':
      return say`${subject} lost ${counted(removed.length, 'pod')} on ${nodesOf(removed)}${disruption}.`;
    case 'ran':
      return say`${subject} ${runText([...created, ...all.flatMap(({ passed }) => passed)])}.`;
    case 'replaced':
      return say`${subject} ${isOne ? replacementText(comparison, first, disruption) : `replaced ${counted(removed.length, 'pod')}`}.`;
  }
}

/** The undoing of a stuck rollout only removes the new pods. */
function editText(comparison: Comparison, { owner, edit, has }: Workload): string {
  if (edit === undefined) return '';
  const isUndone =
    owner.startsWith('deployments/') && has > 0 && comparison.edits('replicasets').every(({ before }) => before);
  return isUndone ? `: ${edit}, so it keeps the pods of an earlier ReplicaSet` : `, and ${edit}`;
}

function runText(pods: readonly Pod[]): string {
  const results = ['Succeeded', 'Failed'].flatMap((phase) => {
    const count = pods.filter(({ status }) => status.phase === phase).length;
    return count === 0 ? [] : [`${count === pods.length ? 'which' : count} ${phase.toLowerCase()}`];
  });
  return [`created ${counted(pods.length, 'pod')}`, ...results].join(', ');
}

/** The names of a StatefulSet's pods mean something, and so does their order. A DaemonSet's pods go by their nodes. */
function placesText({ source, untilUs }: Comparison, { owner, created, removed }: Workload): string {
  if (owner.startsWith('daemonsets/') && created.length === 0) return `: it left ${nodesOf(removed)}`;
  if (owner.startsWith('daemonsets/')) return ', one for each eligible node';
  if (!owner.startsWith('statefulsets/')) return '';
  const names = (created.length > 0 ? created : removed).map(({ metadata }) => metadata.name);
  const policy = valueAt(source.objectAt(owner, untilUs), ['spec', 'podManagementPolicy']);
  const order = names.length > 1 && policy !== 'Parallel' ? ', one after the other' : '';
  return `: it ${created.length > 0 ? 'created' : 'removed'} ${listed(order ? names : names.toSorted(), 3)}${order}`;
}

function replacementText({ source, tree, untilUs }: Comparison, workload: Workload, disruption: string): string {
  const { owner, created, removed, released, had, has, edit } = workload;
  const gone = [...removed, ...released];
  if (gone.length === 0) return `has begun a rollout, because ${edit}`;
  const isOldSet = (pod: Pod): boolean => {
    const { name, uid } = controllerOf(pod) ?? {};
    return source.objectAt(`replicasets/${pod.metadata.namespace}/${name}`, tree.startUs)?.metadata.uid === uid;
  };
  const [old, next] = [gone, created].map((pods) =>
    listed(distinct(pods.map(({ metadata }) => nameOf(metadata.name)))),
  );
  const whole = had === 1 ? 'its pod' : `its ${had} pods`;
  const share = `${gone.length >= had ? whole : `${gone.length} of ${whole}`}${has === had || gone.length < had ? '' : ` with ${has}`}`;
  const isDeployment = owner.startsWith('deployments/');
  const isRecreated = valueAt(source.objectAt(owner, untilUs), ['spec', 'strategy', 'type']) === 'Recreate';
  const gap = isRecreated ? '. With the strategy Recreate, no pod ran in between' : '';
  if (edit)
    return `${isDeployment && created.every(isOldSet) ? 'returned to an earlier ReplicaSet and ' : ''}replaced ${share}, because ${edit}${gap}`;
  if (isDeployment && !created.some(isOldSet)) return `created a new ReplicaSet, which replaced ${share}`;
  if (gone.length > 1 || created.length > 1) return `replaced ${share}${disruption}`;
  return `replaced pod ${old} with ${old === next ? 'a new one of the same name' : next}${disruption}`;
}
