// Chooses the applications that the copies need not run, because an edit cannot reach them. Their pods stay as objects,
// so the scheduler, quotas and selectors still count them. If a run reaches one after all, it begins again with it.
import type { KubeEvent } from '../../../api/core/event/types.ts';
import { hostPortsOf } from '../../../api/core/pod/host-ports.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { controllerOf, type KubeObject } from '../../../api/shared/object/object.ts';
import { slot } from '../../../base/sim/machine.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { runningTraffic } from '../../../cluster/traffic/traffic-action.ts';
import type { ParkedPod } from '../../../components/client/parked-pods.ts';
import { containerStats } from '../../../components/node/runtime/container-stats.ts';
import { restartsIn } from '../../../explain/boxes/workload/pod-lives.ts';
import { isRolledOut } from '../../../explain/judge/settled/workload-state.ts';
import type { Application } from '../../../manifests/application/application.ts';
import { objectsBehind } from '../../../manifests/application/links/objects-behind.ts';
import type { Link } from '../../../manifests/application/model-types.ts';
import { grouped } from '../../../manifests/application/surroundings.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { WINDOW_US } from '../../../unix/system/usage-meter.ts';
import { storeKeyOf } from '../../runner/waiting.ts';
import type { EditedObject } from './applied-edit.ts';
import { concernedKeys, userObjects } from './concerned.ts';
import { hiddenCallers } from './hidden-callers.ts';

/** Workloads that call each other or share a disk, with the Services and routes that lead to them. */
export interface ParkedApplication {
  readonly keys: readonly string[];
  readonly pods: readonly (ParkedPod & { readonly object: Pod })[];
}

export type Parked = readonly ParkedApplication[];

/** These make no pods by themselves once they are rolled out. */
const RESTING_KINDS = ['Deployment', 'StatefulSet', 'ReplicaSet', 'Pod', 'Service', 'Ingress', 'HTTPRoute'];
const DATA_KINDS = ['ConfigMap', 'Secret'];
/** The links of the model show all that an edit of these kinds, or of a workload, can reach. */
const LINKED_KINDS = [
  ...['Service', 'Ingress', 'HTTPRoute', 'ServiceAccount', 'PersistentVolumeClaim', ...DATA_KINDS],
  ...['HorizontalPodAutoscaler', 'PodDisruptionBudget'],
];
/** A container that uses more of a CPU than this could slow down its neighbours. */
const IDLE_CPU_SHARE = 0.01;

/** `edited` are the keys of the objects that the edit names. */
export function applicationsToPark(cluster: Cluster, edited: readonly string[]): Parked {
  if (cluster.faults.active.length > 0) return [];
  const model = cluster.parts.application.at();
  const own = new Set(userObjects(cluster).values());
  const reached = reachedKeys(cluster, [...edited, ...runningTraffic(cluster.parts).map(({ target }) => target)]);
  const podsOf = grouped(model.around.ofKind<Pod>('Pod'), (pod) => [model.around.topOwner(pod).metadata.uid]);
  const stats = cluster.parts.machines.nodes.flatMap((node) => containerStats(node, cluster.nowUs));
  const statsOf = grouped(stats, ({ podUid }) => [podUid]);
  const isQuiet = (pod: Pod): boolean =>
    restartsIn(pod) === 0 &&
    pod.metadata.deletionTimestamp === undefined &&
    statsOf.get(pod.metadata.uid)?.every(({ lastWindowUs }) => lastWindowUs < IDLE_CPU_SHARE * WINDOW_US) === true;
  const isResting = (object: KubeObject): boolean =>
    object.kind === 'PersistentVolumeClaim' ||
    (own.has(object) &&
      RESTING_KINDS.includes(object.kind) &&
      isSound(object, model) &&
      !isInfrastructure(object, model));
  return groupsOf(model).flatMap((objects) => {
    const keys = objects.map((object) => storeKeyOf(cluster, object));
    const pods = objects.flatMap((object) => podsOf.get(object.metadata.uid) ?? []);
    if (pods.length === 0 || keys.some((key) => reached.has(key))) return [];
    if (!objects.every(isResting) || !pods.every(isQuiet)) return [];
    const parkedPod = (object: Pod): ParkedApplication['pods'][number] => {
      const { uid } = object.metadata;
      const memoryBytes = (statsOf.get(uid) ?? []).reduce((sum, each) => sum + each.memoryBytes, 0);
      return { object, uid, node: object.spec.nodeName ?? '', memoryBytes };
    };
    return { keys, pods: pods.map(parkedPod) };
  });
}

/** The parked applications that the edit still can't reach, now that `copy` has it. */
export function beyondEdit(parked: Parked, copy: Cluster, edited: readonly EditedObject[]): Parked {
  if (parked.length === 0) return parked;
  const model = copy.parts.application.at();
  const keys = edited.map(({ key }) => key);
  const concerned = concernedKeys(copy, keys).flatMap((key) => copy.objectAt(key) ?? []);
  const isUsed = (data: KubeObject): boolean =>
    concerned.some((user) => user !== data && objectsBehind(user, model).includes(data));
  // A controller may read a ConfigMap through the API, and no link shows that.
  const hasKnownReach = ({ key, before, after }: EditedObject): boolean => {
    if (DATA_KINDS.includes(after.kind)) return isUsed(copy.objectAt(key) ?? after);
    if (after.kind === 'Namespace') return before === undefined;
    return workloadOf(after) !== undefined || LINKED_KINDS.includes(after.kind);
  };
  const versions = [...concerned, ...edited.flatMap(({ before }) => before ?? [])];
  if (!edited.every(hasKnownReach) || versions.some((object) => isInfrastructure(object, model))) return [];
  const reached = reachedKeys(copy, [...keys, ...hiddenCallers(copy, edited)]);
  const isLeftAlone = (key: string): boolean => {
    const object = copy.objectAt(key);
    return !reached.has(key) && object !== undefined && isSound(object, model);
  };
  return parked.filter((application) => application.keys.every(isLeftAlone));
}

/** The parked applications whose pods `copy` hasn't changed, deleted or called, and doesn't need to evict. */
export function undisturbed(parked: Parked, copy: Cluster): Parked {
  if (parked.length === 0) return parked;
  const called = new Set<string | undefined>();
  for (const { address, endpoint } of copy.parts.packets.requests.after(0))
    called.add(address).add(endpoint.replace(/:\d+$/, ''));
  const evictions = copy.parts.store
    .listAt<KubeEvent>('events')
    .filter(({ reason }) => reason === 'EvictionThresholdMet');
  const pressedNodes = new Set(evictions.map(({ involvedObject }) => involvedObject.name));
  const isUndisturbed = (pod: Pod): boolean =>
    !pressedNodes.has(pod.spec.nodeName) &&
    !called.has(pod.status.podIP) &&
    copy.objectAt(storeKeyOf(copy, pod))?.metadata.resourceVersion === pod.metadata.resourceVersion;
  return parked.filter(({ pods }) => pods.every(({ object }) => isUndisturbed(object)));
}

/** The objects that the edit concerns, and all that they depend on. */
function reachedKeys(cluster: Cluster, edited: readonly string[]): ReadonlySet<string> {
  const model = cluster.parts.application.at();
  const concerned = concernedKeys(cluster, edited).flatMap((key) => cluster.objectAt(key) ?? []);
  return new Set(concerned.flatMap((object) => objectsBehind(object, model)).map((each) => storeKeyOf(cluster, each)));
}

function isSound(object: KubeObject, model: Application): boolean {
  const hasItsPods = workloadOf(object) === undefined || isRolledOut(object);
  return hasItsPods && !model.mistakesOf(object).some(({ outcome }) => outcome === 'fails');
}

/** It may act on any application: through the API, or through its node. */
function isInfrastructure(object: KubeObject, model: Application): boolean {
  if (object.metadata.namespace === 'kube-system') return true;
  const { spec, containers = [] } = workloadOf(object) ?? {};
  if (spec === undefined) return false;
  const accounts = model
    .linksOf(object)
    .flatMap(({ targets }) => targets.filter(({ kind }) => kind === 'ServiceAccount'));
  return (
    controllerOf(model.around.topOwner(object)) !== undefined ||
    accounts.some((account) => model.linksOf(account).some(({ role }) => role === 'grants')) ||
    spec.hostNetwork === true ||
    spec.hostPID === true ||
    hostPortsOf({ spec }).length > 0 ||
    (spec.volumes ?? []).some(({ hostPath }) => hostPath !== undefined) ||
    containers.some(({ container }) => container.securityContext?.privileged === true)
  );
}

/** A shared ConfigMap or account doesn't join two applications, because neither can change it for the other. */
function groupsOf(model: Application): readonly (readonly KubeObject[])[] {
  const { around } = model;
  const tops = around.objects.filter((object) => around.topOwner(object) === object);
  const neighbours = new Map<KubeObject, KubeObject[]>();
  const neighboursOf = (object: KubeObject): KubeObject[] => slot(neighbours, object, () => []);
  for (const { from, targets } of tops.flatMap(model.linksOf).filter(joins))
    for (const target of targets.map((each) => around.topOwner(each))) {
      neighboursOf(from).push(target);
      neighboursOf(target).push(from);
    }
  const seen = new Set<KubeObject>();
  return tops.flatMap((first) => {
    if (seen.has(first)) return [];
    const group = new Set([first]);
    for (const object of group) {
      seen.add(object);
      for (const neighbour of neighboursOf(object)) group.add(neighbour);
    }
    return [[...group]];
  });
}

function joins({ role, wants }: Link): boolean {
  return ['routes', 'selects', 'calls'].includes(role) || wants.kind === 'PersistentVolumeClaim';
}
