// Groups the pods of a picture by the card of their workload, and describes them as tiles.
import type { Pod } from '../../api/core/pod/types.ts';
import { controllerOf, type KubeObject } from '../../api/shared/object/object.ts';
import { MAX_TILES, portText, roomOf } from '../../manifests/application/diagram/planned-pods.ts';
import { grouped, type Surroundings } from '../../manifests/application/surroundings.ts';
import { POD_PATHS } from '../../manifests/application/workload.ts';
import type { PodState, PodTile, WorkloadFacts } from '../../pictures/diagram-types.ts';
import { podState } from '../../pictures/legend/states.ts';
import type { ClusterPicture, LoopRow, PodRow } from './picture-types.ts';
import { workloadCounts } from './workload-counts.ts';

export interface RunningPod {
  readonly row: PodRow;
  readonly pod: Pod;
}

export interface RunningWorkload {
  /** Absent for a bare pod. */
  readonly loop: LoopRow | undefined;
  readonly pods: readonly RunningPod[];
}

const MAX_VERSION_CHARACTERS = 12;

/**
 * `pods` are the objects of the picture's rows, in their order. `hosts` has the card of each bare pod that shares one.
 */
export function runningWorkloads(
  picture: Pick<ClusterPicture, 'pods' | 'loops'>,
  pods: readonly Pod[],
  hosts: ReadonlyMap<string, string>,
): (key: string) => RunningWorkload {
  const loops = new Map(picture.loops.map((loop) => [loop.key, loop]));
  const all = picture.pods.map((row, index) => ({ row, pod: pods[index] as Pod }));
  const byCard = grouped(all, ({ row, pod }) => {
    if (loops.has(row.workload)) return [row.workload];
    // The topmost owner is a custom object or a node.
    const { kind = '', name, apiVersion = '' } = controllerOf(pod) ?? {};
    return [
      POD_PATHS.has(kind) && !apiVersion.includes('.')
        ? `${kind.toLowerCase()}s/${row.namespace}/${name}`
        : (hosts.get(podKey(row)) ?? podKey(row)),
    ];
  });
  return (key) => ({ loop: loops.get(key), pods: byCard.get(key) ?? [] });
}

export function podKey({ namespace, name }: PodRow): string {
  return `pods/${namespace}/${name}`;
}

export function runningFacts(object: KubeObject, { loop, pods }: RunningWorkload, around: Surroundings): WorkloadFacts {
  const trouble = troubleOf(loop, pods);
  const hasVersions =
    pods.some(({ row }) => row.version === 'old') && new Set(pods.map(({ pod }) => imagesOf(pod))).size > 1;
  const isRolling = pods.some(({ row }) => row.version === 'old');
  const { updated, toUpdate } = workloadCounts(object);
  const progress = isRolling && toUpdate > 0 ? `${Math.min(updated, toUpdate)} of ${toUpdate} updated` : '';
  const isTask = object.kind === 'Job' || object.kind === 'CronJob';
  const isHeld = loop?.reason === 'paused' || loop?.reason === 'suspended';
  const remark = isHeld || isTask ? (loop?.reason ?? '') : '';
  const changed = hasVersions ? changedContainer(pods) : undefined;
  return {
    room: roomOf(object),
    pods: shown(pods).map((each) => tileOf(each, changed)),
    podCount: pods.length,
    count: countOf(object, loop, pods),
    status: trouble?.reason || remark || progress || portText(object, around),
    trouble: trouble?.state,
  };
}

interface Trouble {
  readonly state: NonNullable<WorkloadFacts['trouble']>;
  readonly reason: string;
}

function troubleOf(loop: LoopRow | undefined, pods: readonly RunningPod[]): Trouble | undefined {
  const firstThatIs = (state: PodState): PodRow | undefined => pods.find(({ row }) => podState(row) === state)?.row;
  const [failing, waiting] = [firstThatIs('failing'), firstThatIs('waiting')];
  if (loop?.health === 'ready') return undefined;
  if (waiting !== undefined && failing === undefined) return { state: 'waiting', reason: waiting.healthReason };
  if (loop === undefined) return failing && { state: 'failing', reason: failing.healthReason };
  if (loop.health !== 'broken') return undefined;
  return {
    state: 'failing',
    reason: failing !== undefined && waiting !== undefined ? failing.healthReason : loop.healthReason,
  };
}

function countOf(object: KubeObject, loop: LoopRow | undefined, pods: readonly RunningPod[]): string {
  if (loop === undefined) {
    if (pods.length > 0 && pods.every(({ pod }) => pod.status.phase === 'Succeeded')) return 'done';
    return `${pods.filter(({ row }) => row.ready).length}/${object.kind === 'Pod' ? Math.max(1, pods.length) : workloadCounts(object).wanted}`;
  }
  if (object.kind === 'CronJob' && loop.desired === 0) return 'no run yet';
  const isDone = (object.kind === 'Job' || object.kind === 'CronJob') && loop.health === 'ready';
  return isDone ? 'done' : `${loop.actual}/${loop.desired}`;
}

/** New pods come before old ones, and each keeps its place among them. */
function shown(pods: readonly RunningPod[]): readonly RunningPod[] {
  const isCut = pods.length > MAX_TILES;
  const rankOf = ({ row }: RunningPod): number =>
    isCut && row.health === 'broken' ? 0 : row.version === 'old' ? 2 : 1;
  const ordinalOf = ({ pod }: RunningPod): number => Number(pod.metadata.labels?.['apps.kubernetes.io/pod-index'] ?? 0);
  const byAge = ({ pod: a }: RunningPod, { pod: b }: RunningPod): number =>
    Number(a.metadata.creationTimestamp > b.metadata.creationTimestamp) -
    Number(a.metadata.creationTimestamp < b.metadata.creationTimestamp);
  const sorted = [...pods].sort((a, b) => rankOf(a) - rankOf(b) || ordinalOf(a) - ordinalOf(b) || byAge(a, b));
  if (!isCut) return sorted;
  // An even sample of the rest keeps the shares of old, new and starting pods.
  const failing = sorted.filter((each) => rankOf(each) === 0).slice(0, MAX_TILES);
  const rest = sorted.filter((each) => rankOf(each) !== 0);
  const room = Math.min(rest.length, MAX_TILES - failing.length);
  return [
    ...failing,
    ...Array.from({ length: room }, (_, index) => rest[Math.floor((index * rest.length) / room)] as RunningPod),
  ];
}

function tileOf({ row, pod }: RunningPod, changed: number | undefined): PodTile {
  const state = podState(row);
  const image = changed === undefined ? undefined : pod.spec.containers[changed]?.image;
  const version = [row.version, image && versionOf(image)].filter(Boolean).join(', ');
  const words: Partial<Record<PodState, string>> = {
    ready: version,
    waiting: row.healthReason,
    failing: row.healthReason,
  };
  return { key: podKey(row), name: row.name, state, isOld: row.version === 'old', note: words[state] ?? state };
}

function imagesOf({ spec }: Pod): string {
  return spec.containers.map(({ image }) => image).join();
}

/** The index of the first container whose image differs between the pods. */
function changedContainer(pods: readonly RunningPod[]): number {
  const images = pods[0]?.pod.spec.containers.map(({ image }) => image) ?? [];
  return Math.max(
    0,
    images.findIndex((image, index) => pods.some(({ pod }) => pod.spec.containers[index]?.image !== image)),
  );
}

/** The tag, or else the name. */
function versionOf(image: string): string {
  const version = image.replace(/@.*/, '').replace(/^.*[/:]/, '');
  return version.length > MAX_VERSION_CHARACTERS ? `${version.slice(0, MAX_VERSION_CHARACTERS - 1)}…` : version;
}
