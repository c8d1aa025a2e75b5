// Finds the workloads whose pods an action creates, replaces or deletes, and describes them at each of its steps.
import type { Job } from '../../api/batch/job/types.ts';
import type { ReplicaSet } from '../../api/apps/replica-set/kind.ts';
import type { PodTemplateSpec } from '../../api/core/pod/spec/pod-spec.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { controllerOf, type KubeObject } from '../../api/shared/object/object.ts';
import type { Micros } from '../../base/sim/sim.ts';
import type { PodSet, RolloutSubject } from '../../pictures/architecture/subjects/rollout-types.ts';
import type { FlowStep } from '../../pictures/flow-types.ts';
import { listsBy, most } from '../../pictures/layout/lists.ts';
import { isSystem } from '../view-model/own-rows.ts';
import { ownerIndex, ownerOf, workloadOf } from '../view-model/workload.ts';
import { type CountedWorkload, workloadCounts } from '../view-model/workload-counts.ts';
import type { FlowSource } from './flow-source.ts';
import type { SpanTree } from './span-tree.ts';
import { distinct } from './wording.ts';

/**
 * So many cards fit into the narrowest band. An action with more sets is about the whole cluster, which the usual
 * diagram shows.
 */
const MAX_SETS = 3;
const REVISION = 'deployment.kubernetes.io/revision';

/** A pod, or a ReplicaSet that wants pods, with the set and the workload that it belongs to. */
interface Member {
  readonly object: string;
  readonly set: string;
  readonly workload: string;
  /** Empty for a ReplicaSet, and for a pod that waits for a node. */
  readonly node: string;
  readonly template: string | undefined;
}

interface SetIdentity extends Pick<PodSet, 'object' | 'kind' | 'workload'> {
  readonly revision: number;
}

type StoredSet = KubeObject & CountedWorkload & { readonly spec?: { readonly template?: PodTemplateSpec } };

export function rolloutSubjects(
  tree: SpanTree,
  steps: readonly FlowStep[],
): (step: FlowStep) => RolloutSubject | undefined {
  const { source } = tree;
  const written = new Set(steps.flatMap(({ stored, objects }) => (stored ? objects : [])));
  if (![...written].some((object) => /^(?:pods|replicasets)\//.test(object))) return () => undefined;
  const instants = [Math.max(0, tree.startUs - 1), ...steps.map(({ atUs }) => atUs)];
  const ends = [membersAt(source, instants[0] ?? 0), membersAt(source, instants.at(-1) ?? 0)];
  const all = ends.flat();
  const touched = all.filter(({ object, set }) => written.has(object) || written.has(set));
  const workloads = new Set(touched.map(({ workload }) => workload));
  // The earlier Jobs of a CronJob have nothing to do with this run.
  const own = [
    ...touched,
    ...all.filter(({ workload }) => workloads.has(workload) && workload.startsWith('deployments/')),
  ];
  const identities = identitiesOf(source, own, instants);
  if (identities.length === 0 || identities.length > MAX_SETS) return () => undefined;
  const objects = new Set(identities.map(({ object }) => object));
  const members = all.filter(({ set }) => objects.has(set));
  const shared = {
    kind: 'rollout',
    key: [...workloads].join(),
    replacesPods: [...listsBy(members, ({ workload }) => workload).values()].some(hasTwoTemplates),
    mostOnNode: mostOnNode(ends, objects),
    nodes: distinct([...touched, ...members].map(({ node }) => node)).filter(Boolean),
  } as const;
  return (step) => {
    // A step of the load balancer needs the room of the traffic.
    if (step.actors.some(({ part }) => part === 'balancer')) return undefined;
    return { ...shared, sets: setsAt(source, identities, instants.slice(0, step.number + 1)) };
  };
}

function membersAt(source: FlowSource, timeUs: Micros): readonly Member[] {
  const replicaSets = source.listAt<ReplicaSet>('replicasets', timeUs);
  const owners = ownerIndex(replicaSets, source.listAt<Job>('jobs', timeUs));
  const isOwn = ({ metadata }: KubeObject): boolean => !isSystem({ namespace: metadata.namespace ?? '' });
  const pods = source.listAt<Pod>('pods', timeUs).filter(isOwn);
  // A thousand pods can have one owner.
  const known = new Map<string | undefined, readonly [string, string]>();
  return [
    ...pods.map((pod): Member => {
      const { namespace, name, labels = {} } = pod.metadata;
      const object = `pods/${namespace}/${name}`;
      const template = labels['pod-template-hash'] ?? labels['controller-revision-hash'];
      const uid = controllerOf(pod)?.uid;
      const [set, workload] = known.get(uid) ?? [ownerOf(pod), workloadOf(pod, owners)];
      known.set(uid, [set, workload]);
      return { object, set: set || object, workload: workload || object, node: pod.spec.nodeName ?? '', template };
    }),
    ...replicaSets
      .filter((set) => isOwn(set) && set.spec.replicas !== 0)
      .map((set): Member => {
        const { namespace, name, labels } = set.metadata;
        const object = `replicasets/${namespace}/${name}`;
        return {
          object,
          set: object,
          workload: ownerOf(set) || object,
          node: '',
          template: labels?.['pod-template-hash'],
        };
      }),
  ];
}

function hasTwoTemplates(members: readonly Member[]): boolean {
  return members.some(({ template }) => template !== members[0]?.template);
}

function mostOnNode(ends: readonly (readonly Member[])[], sets: ReadonlySet<string>): RolloutSubject['mostOnNode'] {
  const placed = ends.map((members) => members.filter(({ node }) => node !== ''));
  const groups = placed.flatMap((members) => [...listsBy(members, ({ node }) => node).values()]);
  const ownIn = (group: readonly Member[]): number => group.filter(({ set }) => sets.has(set)).length;
  return {
    own: most(groups, ownIn),
    others: most(groups, (group) => group.length - ownIn(group)),
    all: most(groups, ({ length }) => length),
  };
}

/** A mirror pod belongs to its Node, which is no set of pods. */
function identitiesOf(
  source: FlowSource,
  members: readonly Member[],
  instants: readonly Micros[],
): readonly SetIdentity[] {
  const identities = [...listsBy(members, ({ set }) => set)].flatMap(([object, [first]]) => {
    const stored = source.objectAt(object, instants.at(-1) ?? 0) ?? source.objectAt(object, instants[0] ?? 0);
    return stored && first && stored.kind !== 'Node'
      ? [{ object, kind: stored.kind, workload: first.workload, revision: revisionOf(stored) }]
      : [];
  });
  const byWorkload = listsBy(identities, ({ workload }) => workload);
  return [...byWorkload.values()].flatMap((sets) => sets.sort((one, other) => one.revision - other.revision));
}

/** `instants` end with those of the step before and of this step. */
function setsAt(
  source: FlowSource,
  identities: readonly SetIdentity[],
  instants: readonly Micros[],
): readonly PodSet[] {
  const [beforeUs = 0, atUs = 0] = instants.slice(-2);
  const now = new Map(identities.map(({ object }) => [object, source.objectAt<StoredSet>(object, atUs)]));
  return identities.map(({ object, kind, workload }): PodSet => {
    const stored = now.get(object);
    if (stored === undefined) {
      const hasExisted = instants.some((timeUs) => source.objectAt(object, timeUs) !== undefined);
      return { object, kind, workload, presence: hasExisted ? 'deleted' : 'not created' };
    }
    const siblings = identities.flatMap(
      (other) => (other.workload === workload && other.object !== object && now.get(other.object)) || [],
    );
    return {
      object,
      kind,
      workload,
      presence: 'present',
      ...templateFacts(stored, kind === 'ReplicaSet' ? siblings : []),
      ...countFacts(stored, source.objectAt<StoredSet>(object, beforeUs)),
    };
  });
}

function templateFacts(set: StoredSet, siblings: readonly StoredSet[]): Pick<PodSet, 'age' | 'template'> {
  const others = siblings.map(imagesOf);
  const images = imagesOf(set);
  const [first] = images;
  if (siblings.length === 0) return first === undefined ? {} : { template: images.join(', ') };
  const changed = images.find((image) => others.some((theirs) => !theirs.includes(image)));
  const isOld = siblings.some((other) => revisionOf(other) > revisionOf(set));
  return { age: isOld ? 'old' : 'new', template: changed ?? `revision ${revisionOf(set)}` };
}

function countFacts(set: StoredSet, before: StoredSet | undefined): Pick<PodSet, 'wanted' | 'completions'> {
  if (set.kind === 'Job') {
    const { spec, status } = set as KubeObject as Job;
    return spec.completions === undefined
      ? {}
      : { completions: { done: status.succeeded ?? 0, needed: spec.completions } };
  }
  if (!['ReplicaSet', 'ReplicationController', 'StatefulSet', 'DaemonSet'].includes(set.kind)) return {};
  return { wanted: { before: workloadCounts(before ?? set).wanted, after: workloadCounts(set).wanted } };
}

function imagesOf({ spec }: StoredSet): readonly string[] {
  return spec?.template?.spec?.containers?.map(({ image = '' }) => image) ?? [];
}

function revisionOf({ metadata }: KubeObject): number {
  return Number(metadata.annotations?.[REVISION] ?? 0);
}
