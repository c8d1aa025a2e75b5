// What a learner can do to a loop: provoke a merge, a conflict or a back-off, and end a wait. Each is an ordinary
// action.
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { pathOf } from '../../../api/kind.ts';
import { controllerOf, type KubeObject } from '../../../api/shared/object/object.ts';
import type { CardAction } from '../../../pictures/inside/box-types.ts';
import { parseObject } from '../../view-model/titles.ts';
import { hasChanged, type Story } from './story.ts';
import { deleteAction } from '../pod/point/situation.ts';
import type { ReplicaSet } from '../../../api/apps/replica-set/kind.ts';

const MARK = 'example.com/change';
const QUOTA = 'no-more-pods';
/** They queue their object at each change of it, and at once. */
const EAGER = ['deployment', 'replicaset', 'statefulset', 'daemon-set', 'replication', 'endpoint', 'endpointslice'].map(
  (name) => `${name}-controller`,
);

export function pauseAction({ run }: Story): CardAction {
  return { label: 'Pause it', fault: 'pause', target: run.process };
}

export function provokingActions(story: Story): readonly CardAction[] {
  const { source, run, object = '' } = story;
  const found = source.object(object);
  const path = pathTo(story, object);
  if (found === undefined || path === undefined || !EAGER.includes(run.component)) return [pauseAction(story)];
  const changes = (count: number, field: string) =>
    Array.from({ length: count }, (_, index) => ({
      method: 'PATCH' as const,
      path,
      body: { metadata: { [field]: { [MARK]: `${found.metadata.resourceVersion}-${index + 1}` } } },
    }));
  const title = `${found.kind} ${found.metadata.name}`;
  const merge: CardAction = {
    label: 'Change it 5 times',
    effect: `Pauses ${run.process}, changes the label ${MARK} of ${title} five times, and resumes it. The label stays.`,
    requests: changes(5, 'labels'),
    during: { fault: 'pause', target: run.process },
  };
  // An annotation raises a Deployment's generation, so its controller must write the status.
  const race: CardAction = {
    label: 'Cause a conflict',
    effect: `Changes the annotation ${MARK} of ${title} twice at once. The annotation stays.`,
    requests: changes(2, 'annotations'),
    isAtOnce: true,
  };
  // The quota blocks all new pods of its namespace, also when this controller has stopped trying.
  const { namespace } = found.metadata;
  if (source.object(`resourcequotas/${namespace}/${QUOTA}`)) return [liftingAction(namespace), merge];
  const other = found.kind === 'Deployment' ? race : quotaAction(story, found);
  const deletion = deletingActions(story, found);
  if (other === undefined) return [...deletion, merge, pauseAction(story)];
  // A small card has room for only the first, so each result leads to the next action.
  if (story.topic === 'merged') return [other, merge, ...deletion];
  const hasAnsweredPod =
    story.shown !== undefined && hasChanged(story.shown) && story.event?.object.startsWith('pods/') === true;
  return hasAnsweredPod ? [merge, ...deletion, other] : [...deletion, merge, other];
}

/** The plainest way to make what the controller has differ from what it wants. */
function deletingActions({ source }: Story, followed: KubeObject): readonly CardAction[] {
  if (followed.metadata.namespace === 'kube-system') return [];
  // After a rollout, the last change is that of the old ReplicaSet, which has no pods left.
  const deployment = followed.kind === 'ReplicaSet' ? controllerOf(followed)?.uid : undefined;
  const sets =
    deployment === undefined
      ? []
      : source.list<ReplicaSet>('replicasets').filter((set) => controllerOf(set)?.uid === deployment);
  const owner = sets.find(({ spec }) => spec.replicas !== 0) ?? followed;
  const isOwn = (pod: Pod) =>
    controllerOf(pod)?.uid === owner.metadata.uid && pod.metadata.deletionTimestamp === undefined;
  const pod = source.list<Pod>('pods').findLast((each) => isOwn(each) && !isPodTerminal(each));
  return pod === undefined ? [] : [{ ...deleteAction({ pod, owner }), label: 'Delete a pod' }];
}

/** Limits the namespace to its present pods, and asks for one more. */
function quotaAction(story: Story, found: KubeObject): CardAction | undefined {
  const { source } = story;
  const { namespace } = found.metadata;
  const owner = controllerOf(found);
  const scaled = owner?.kind === 'Deployment' ? `deployments/${namespace}/${owner.name}` : (story.object ?? '');
  const replicas = source.object<KubeObject & { readonly spec?: { readonly replicas?: number } }>(scaled)?.spec
    ?.replicas;
  const path = pathTo(story, scaled);
  if (replicas === undefined || path === undefined || namespace === 'kube-system') return undefined;
  const pods = source
    .list<Pod>('pods')
    .filter((pod) => pod.metadata.namespace === namespace && !isPodTerminal(pod)).length;
  const quota = {
    apiVersion: 'v1',
    kind: 'ResourceQuota',
    metadata: { name: QUOTA },
    spec: { hard: { pods: String(pods) } },
  };
  return {
    label: 'Scale past a quota',
    effect: `Creates the ResourceQuota ${QUOTA}, and scales ${parseObject(scaled, source.catalog).name} from ${replicas} to ${replicas + 1}. Both changes stay until you undo them.`,
    requests: [
      { method: 'POST', path: `/api/v1/namespaces/${namespace}/resourcequotas`, body: quota },
      { method: 'PATCH', path, body: { spec: { replicas: replicas + 1 } } },
    ],
  };
}

export function waitingActions({ source, wait, shown }: Story): readonly CardAction[] {
  const skip = wait === undefined || wait.dueUs <= source.atUs ? [] : [{ label: 'Skip ahead', skipToUs: wait.dueUs }];
  const objection = shown?.failed?.refusal?.objection;
  if (objection?.type !== 'quotaExceeded') return skip;
  const { namespace } = parseObject(shown?.failed?.object ?? '', source.catalog);
  const { name } = objection.by;
  const object = `resourcequotas/${namespace}/${name}`;
  if (source.object(object) === undefined) return skip;
  const lift: CardAction =
    name === QUOTA
      ? liftingAction(namespace)
      : { label: 'Raise the quota', edit: { object, path: ['spec', 'hard', objection.resource] } };
  return [lift, ...skip];
}

function liftingAction(namespace: string | undefined): CardAction {
  return {
    label: 'Delete the quota',
    effect: `Deletes the ResourceQuota ${QUOTA}. The number of replicas stays.`,
    requests: [{ method: 'DELETE', path: `/api/v1/namespaces/${namespace}/resourcequotas/${QUOTA}` }],
  };
}

function pathTo({ source: { catalog } }: Story, object: string): string | undefined {
  const { plural, namespace, name } = parseObject(object, catalog);
  const kind = catalog.kindOfCollection(plural);
  return kind && pathOf(kind, namespace, name);
}
