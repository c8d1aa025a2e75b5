// Says which data an action has lost with a pod or a claim, and which it has kept.
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import type { PersistentVolume } from '../../../api/core/persistent-volume/types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { imageOf } from '../../../manifests/application/hazards/reading/image-facts.ts';
import { type Mount, mountAt, mountsOf } from '../../../manifests/application/hazards/reading/mounts.ts';
import { knownDataFolders } from '../../../manifests/application/known-data-folders.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { brief, code, distinct, nameOf, say, strong } from '../wording.ts';
import type { Change } from './change.ts';
import type { Comparison } from './comparison.ts';
import { type PodFates, podPath } from './pod-fates.ts';
import { podAt } from '../pod-work.ts';

/** The pods of a workload are alike, so a few stand for all. */
const MAX_PODS_OF_WORKLOAD = 20;

interface Loss {
  readonly pod: string;
  /** The image of a program that keeps data, or a path that the user has changed. */
  readonly name: string;
  readonly isUsers: boolean;
  readonly isInEmptyDir: boolean;
}

export function dataChanges(comparison: Comparison, fates: readonly PodFates[]): readonly Change[] {
  const lossesOf = (pods: readonly Pod[]) =>
    pods.slice(0, MAX_PODS_OF_WORKLOAD).flatMap((pod) => temporaryData(comparison, pod));
  const losses = fates.flatMap(({ removed, restarted }) => [
    ...lossesOf(removed),
    ...lossesOf(restarted).filter(({ isInEmptyDir }) => !isInEmptyDir),
  ]);
  return [
    ...lostWithPods(losses),
    ...removedClaims(comparison),
    ...keptClaims(comparison, fates),
    ...boundClaims(comparison),
    ...writtenFiles(comparison),
  ];
}

/** What the containers that ran before the action, and have ended since, had outside lasting volumes. */
function temporaryData({ source, tree, untilUs }: Comparison, last: Pod): readonly Loss[] {
  const pod = podPath(last);
  const before = source.objectAt<Pod>(pod, tree.startUs);
  const workload = before && workloadOf(before);
  if (before === undefined || workload === undefined) return [];
  const now = source.objectAt<Pod>(pod, untilUs);
  const { around } = source.application(tree.startUs);
  const runs = source.podRecords(before.metadata.uid).filter((record) => record.kind === 'run');
  return workload.containers.flatMap((placed) => {
    const { name } = placed.container;
    const [was, is] = [before, now].map((each) =>
      each?.status.containerStatuses?.find((status) => status.name === name),
    );
    const runsOn =
      is?.state?.running && is.containerID === was?.containerID && now?.metadata.deletionTimestamp === undefined;
    if (!was?.state?.running || runsOn) return [];
    const mounts = mountsOf(placed, workload);
    const lossAt = (path: string, loss: Pick<Loss, 'name' | 'isUsers'>): readonly Loss[] => {
      const mount =
        mountAt(path, mounts) ?? mounts.find(({ at, isProjected }) => !isProjected && at.startsWith(`${path}/`));
      const isTemporary = mount
        ? mount.volume?.emptyDir !== undefined
        : !placed.container.securityContext?.readOnlyRootFilesystem;
      return isTemporary ? [{ ...loss, pod, isInEmptyDir: mount !== undefined }] : [];
    };
    // Of what a user wrote in an earlier run, only the files in volumes are left.
    const own = runs.filter((run) => run.name === name && run.atUs <= tree.startUs);
    const written = own.flatMap(
      (run) => run.userPaths?.filter(({ path }) => run === own.at(-1) || mountAt(path, mounts)) ?? [],
    );
    const folders = was.ready ? (knownDataFolders(workload, placed, around) ?? []) : [];
    return [
      ...folders.flatMap((folder) => lossAt(folder, { name: imageOf(placed.container, around).name, isUsers: false })),
      ...written.flatMap(({ path }) => lossAt(path, { name: brief(path, 40), isUsers: true })),
    ];
  });
}

/** Where the last file lies that a successful command has written. */
function writtenFiles({ source, tree }: Comparison): readonly Change[] {
  const session = tree.spans.findLast(({ kind, verb, code }) => kind === 'runtime' && verb === 'exec' && code === 0);
  const pod = session && podAt(tree, session);
  const workload = pod && workloadOf(pod);
  if (pod === undefined || workload === undefined) return [];
  return source.podRecords(pod.metadata.uid).flatMap((run): readonly Change[] => {
    const path = run.kind === 'run' ? run.userPaths?.findLast(({ span }) => tree.get(span))?.path : undefined;
    const placed = workload.containers.find(({ container }) => container.name === run.name);
    if (path === undefined || placed === undefined) return [];
    const sentence = say`${code(brief(path, 40))} is ${placeText(mountAt(path, mountsOf(placed, workload)))}.`;
    return [{ about: 'data', type: 'edited', weight: 'detail', objects: [podPath(pod)], sentence }];
  });
}

function placeText(mount: Mount | undefined): string {
  if (mount === undefined) return 'in the container’s own file system, so a change to it ends with this container';
  const { name, emptyDir, persistentVolumeClaim, hostPath } = mount.volume ?? {};
  if (emptyDir) return `in the emptyDir ${name}, so a change to it survives a restart, but not the pod`;
  if (persistentVolumeClaim) return `on claim ${persistentVolumeClaim.claimName}, so a change to it outlives the pod`;
  return hostPath ? 'on a hostPath, so a change to it stays on this node only' : `in the volume ${name}`;
}

function lostWithPods(losses: readonly Loss[]): readonly Change[] {
  if (losses.length === 0) return [];
  const names = (some: readonly Loss[]): string => listed(distinct(some.map(({ name }) => name)).sort(), 3);
  const [programs, paths] = [
    names(losses.filter(({ isUsers }) => !isUsers)),
    names(losses.filter(({ isUsers }) => isUsers)),
  ];
  const what = [programs && `data of ${programs}`, paths && `change to ${paths}`].filter(Boolean).join(', and any ');
  const why = losses.every(({ isInEmptyDir }) => isInEmptyDir)
    ? 'an emptyDir ends with its pod'
    : 'no persistent volume held it';
  const sentence = say`Any ${what} is ${strong('lost')}: ${why}.`;
  return [{ about: 'data', type: 'lost', weight: 'loss', objects: distinct(losses.map(({ pod }) => pod)), sentence }];
}

function removedClaims(comparison: Comparison): readonly Change[] {
  const { source, tree, untilUs } = comparison;
  const removed = comparison
    .edits<PersistentVolumeClaim>('persistentvolumeclaims')
    .flatMap(({ object, before, after }) => {
      const path = `persistentvolumes/${before?.spec.volumeName}`;
      const volume =
        after?.metadata.uid === before?.metadata.uid
          ? undefined
          : source.objectAt<PersistentVolume>(path, tree.startUs);
      return volume
        ? [
            {
              object,
              path,
              policy: volume.spec.persistentVolumeReclaimPolicy,
              now: source.objectAt<PersistentVolume>(path, untilUs),
            },
          ]
        : [];
    });
  const lost = removed
    .filter(({ policy, now }) => policy === 'Delete' && now?.status.phase !== 'Failed')
    .map(({ object }) => object);
  const kept = removed.filter(({ policy, now }) => policy === 'Retain' && now !== undefined);
  const retained = kept.map(({ object }) => object);
  const volumes = comparison.title(kept.map(({ path }) => path));
  const changes: readonly Change[] = [
    {
      about: 'data',
      type: 'lost',
      weight: 'loss',
      objects: lost,
      sentence: say`The data of ${claimsText(lost)} is ${strong('lost')}: the reclaim policy Delete removes a volume with its claim.`,
    },
    {
      about: 'data',
      type: 'kept',
      weight: 'main',
      objects: retained,
      sentence: say`The data of ${claimsText(retained)} stays on ${volumes}, because of the reclaim policy Retain. No new claim binds a Released volume.`,
    },
  ];
  return changes.filter(({ objects }) => objects.length > 0);
}

function keptClaims({ source, tree, untilUs }: Comparison, fates: readonly PodFates[]): readonly Change[] {
  const claimsOf = ({ metadata, spec }: Pod): readonly string[] =>
    (spec.volumes ?? []).flatMap(({ persistentVolumeClaim: used }) =>
      used ? [`persistentvolumeclaims/${metadata.namespace}/${used.claimName}`] : [],
    );
  const stays = (claim: string, pod: Pod): boolean => {
    const { metadata, status } = source.objectAt<PersistentVolumeClaim>(claim, untilUs) ?? {};
    const isSame = metadata?.uid === source.objectAt(claim, tree.startUs)?.metadata.uid;
    return (
      isSame &&
      status?.phase === 'Bound' &&
      !metadata?.deletionTimestamp &&
      !metadata?.ownerReferences?.some(({ uid }) => uid === pod.metadata.uid)
    );
  };
  const objects = distinct(
    fates.flatMap(({ removed }) => removed.flatMap((pod) => claimsOf(pod).filter((claim) => stays(claim, pod)))),
  );
  if (objects.length === 0) return [];
  const note = 'A PersistentVolumeClaim outlives its pods. A new pod can mount it again.';
  return [
    {
      about: 'data',
      type: 'kept',
      weight: 'effect',
      objects,
      note,
      sentence: say`The data on ${claimsText(objects)} is kept.`,
    },
  ];
}

function boundClaims(comparison: Comparison): readonly Change[] {
  const bound = comparison
    .edits<PersistentVolumeClaim>('persistentvolumeclaims')
    .filter(({ before, after }) => before?.status.phase !== 'Bound' && after?.status.phase === 'Bound');
  const [first, second] = bound;
  if (first === undefined) return [];
  const change = {
    about: 'data',
    type: 'bound',
    weight: 'effect',
    objects: bound.map(({ object }) => object),
  } as const;
  if (second !== undefined) return [{ ...change, sentence: say`${bound.length} claims each got their own volume.` }];
  const { spec, status } = first.last;
  const [asked, size = ''] = [spec.resources?.requests?.['storage'], status.capacity?.['storage']];
  const isProvisioned = comparison
    .edits('persistentvolumes')
    .some(({ before, isUsers }) => before === undefined && !isUsers);
  const volume = isProvisioned ? 'a new volume' : `the existing volume ${nameOf(spec.volumeName ?? '')}`;
  const amount = asked === size ? ` of ${size}` : `, and gets all its ${size} instead of ${asked}`;
  return [{ ...change, sentence: say`${strong(`Claim ${nameOf(first.object)}`)} is bound to ${volume}${amount}.` }];
}

function claimsText(claims: readonly string[]): string {
  return claims.length === 1 ? `claim ${nameOf(claims[0] ?? '')}` : counted(claims.length, 'claim');
}
