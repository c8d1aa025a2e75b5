// Finds the programs that no longer see their data, although it may still exist.
import type { PersistentVolumeClaim } from '../../../../api/core/persistent-volume-claim/types.ts';
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { standInTexts } from '../../../../api/shared/object/stand-in.ts';
import { type Path, valueAt } from '../../../../api/shared/schema/field-path.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { isBelow } from '../../../../clients/rendering/is-below.ts';
import { imageOf } from '../../../../manifests/application/hazards/reading/image-facts.ts';
import { isPersistent, type Mount, mountsOf } from '../../../../manifests/application/hazards/reading/mounts.ts';
import { nameKey, objectNameOf, titleOf } from '../../../../manifests/application/object-names.ts';
import { type Workload, workloadOf } from '../../../../manifests/application/workload.ts';
import { textsAt } from '../../../../manifests/project/needs/survey.ts';
import type { Finding, Observed } from '../../watch/observed.ts';
import { idOf, isWell, namesakeIn, podsOf, type Snapshot, survivesIn, type Version } from '../../watch/snapshot.ts';
import { reclaimPolicyOf, usersOfClaim } from './data-deleted.ts';
import {
  dataFoldersOf,
  type DataPlace,
  dataPlaceOf,
  isSamePlace,
  type PlacedProgram,
  programsIn,
  settingsIn,
} from './programs.ts';

interface Move {
  /** It has the old data. */
  readonly claim?: PersistentVolumeClaim;
  readonly field: Path;
  /** To follow "without its data". */
  readonly detail: string;
  readonly isSure: boolean;
}

export function unmountedData(observed: Observed): readonly Finding[] {
  const ofPrograms = programsIn(observed).flatMap(([old, next]) => [
    ...emptyStarts(old, next, observed),
    ...temporaryData(old, observed),
  ]);
  return [...ofPrograms, ...unusedClaims(observed)];
}

function emptyStarts(old: PlacedProgram, next: PlacedProgram, observed: Observed): readonly Finding[] {
  const moves =
    [leftClaims, leftVolumes, movedMounts].map((rule) => rule(old, next, observed)).find(({ length }) => length > 0) ??
    [];
  const [{ object }, user] = [next.workload, objectNameOf(next.workload.object)];
  // One for each claim, and a sure one if there is any.
  const distinct = new Map(
    moves.toSorted((a, b) => Number(a.isSure) - Number(b.isSure)).map((move) => [move.claim, move]),
  );
  return [...distinct.values()].map(({ claim, field, detail, isSure }) => ({
    kind: isSure ? 'data-deleted' : 'may-fail',
    reason: 'starts-empty',
    ...(claim ? { object: claim, others: [user] } : { object, fields: [field] }),
    subjects: [user],
    text: `${titleOf(object)} ${isSure ? 'starts' : 'may start'} without its data${detail}.`,
    advice: safe(`Use the same ${claim ? 'claim' : 'volume'} and folder as before, or copy the data first`),
    fails: isSure,
    at: { object: user, path: field },
    timeUs: observed.after.timeUs,
  }));
}

function leftClaims(old: PlacedProgram, next: PlacedProgram, observed: Observed): readonly Move[] {
  const [known, nextKnown] = [dataFoldersOf(old), dataFoldersOf(next)];
  const isKnown = known !== undefined && nextKnown !== undefined;
  const written = ({ placed, workload }: PlacedProgram): readonly string[] =>
    mountsOf(placed, workload).flatMap((each) => (isPersistent(each) && each.mount.readOnly !== true ? each.at : []));
  return (isKnown ? known : written(old)).flatMap((path) => {
    const was = dataPlaceOf(old, path);
    const { claim } = was;
    if (claim === undefined || isReportedAsDeleted(claim, observed)) return [];
    const candidates = (isKnown ? nextKnown : [path, ...written(next)]).map((each) => dataPlaceOf(next, each));
    const [now] = candidates;
    if (now === undefined || candidates.some((each) => isSamePlace(was, each))) return [];
    // An unknown program may no longer need a folder that has no volume now.
    if (!isKnown && (now.mount === undefined || now.mount.isProjected)) return [];
    const isSameClaim = now.claim?.metadata.uid === claim.metadata.uid;
    if (isSameClaim && isSamePlace(was, dataPlaceOf(next, path)) && (isOnlyMount(was, old) || isOnlyMount(now, next)))
      return [];
    const isSure = !mayCopy(old, next, claim, observed) && (isSameClaim ? isKnown : startsEmpty(now, observed));
    const elsewhere =
      now.claim?.metadata.namespace === claim.metadata.namespace ? '' : ` in ${now.claim?.metadata.namespace}`;
    const otherClaim = now.claim ? titleOf(now.claim) + elsewhere : 'no claim';
    const place = isSameClaim ? `the folder ${now.folder} of the claim instead of ${was.folder}` : otherClaim;
    const detail = `, which stays in the volume of ${titleOf(claim)}. It now uses ${place}`;
    return { claim, field: now.mount?.path ?? next.placed.path, detail, isSure };
  });
}

function outsideStorageOf(volume: Mount['volume']): string | undefined {
  if (volume?.hostPath) return 'a host path';
  return volume?.['nfs'] ? 'an NFS share' : undefined;
}

function leftVolumes(old: PlacedProgram, next: PlacedProgram, observed: Observed): readonly Move[] {
  return writtenMounts(old, observed.previous).flatMap(({ at, volume, mount }) => {
    const source = mount.readOnly ? undefined : outsideStorageOf(volume);
    const now = dataPlaceOf(next, at);
    if (source === undefined || now.mount === undefined || now.claim === undefined || !startsEmpty(now, observed))
      return [];
    const isSure = dataFoldersOf(next)?.some((folder) => isBelow(folder, at)) === true;
    return { field: now.mount.path, isSure, detail: `: ${at} moves from ${source} to the new ${titleOf(now.claim)}` };
  });
}

/** Without the stand-ins of their volumes. */
function writtenMounts({ workload, placed }: PlacedProgram, version: Version): readonly Mount[] {
  const written = workloadOf(namesakeIn(version, workload.object) ?? workload.object);
  const same = written?.containers.find(({ container }) => container.name === placed.container.name);
  return written && same ? mountsOf(same, written) : [];
}

function movedMounts(old: PlacedProgram, next: PlacedProgram): readonly Move[] {
  if (dataFoldersOf(next) !== undefined || old.placed.container.image !== next.placed.container.image) return [];
  const [mounts, oldMounts] = [mountsOf(next.placed, next.workload), mountsOf(old.placed, old.workload)];
  const { variables, words, files } = settingsIn(next);
  const isNew = ({ at }: Mount): boolean =>
    !oldMounts.some((each) => each.at === at) &&
    ![...variables.values(), ...words, ...files.values()].some(({ text }) => text.includes(at));
  return oldMounts.flatMap(({ at, mount }) => {
    const was = dataPlaceOf(old, at);
    const moved = mounts.find((each) => isNew(each) && isSamePlace(was, dataPlaceOf(next, each.at)));
    if (was.claim === undefined || mount.readOnly || !survivesIn(next.snapshot, was.claim)) return [];
    if (isIdle(mount.name, next))
      return { field: next.placed.path, isSure: false, detail: `: it no longer mounts ${titleOf(was.claim)}` };
    if (moved === undefined) return [];
    return {
      field: moved.path,
      isSure: false,
      detail: `: ${titleOf(was.claim)} moves from ${at} to ${moved.at}, and no setting names the new folder`,
    };
  });
}

/** The pod still has the volume, so its claim does not show as left behind. */
function isIdle(volume: string, { workload: { object, spec, containers } }: PlacedProgram): boolean {
  const names = [...textsAt(spec, 'volumes.*.name'), ...textsAt(object, 'spec.volumeClaimTemplates.*.metadata.name')];
  return names.includes(volume) && !textsAt(containers, '*.container.volumeMounts.*.name').includes(volume);
}

/** A script or a file names the mount, so the folder within it is unknown. */
function isOnlyMount({ mount }: DataPlace, program: PlacedProgram): boolean {
  const { words, files } = settingsIn(program);
  return mount !== undefined && [...words, ...files.values()].some(({ text }) => text.includes(mount.at));
}

/** The data of a deleted claim lasts only in a retained volume. */
function isReportedAsDeleted(claim: PersistentVolumeClaim, observed: Observed): boolean {
  return (
    !survivesIn(observed.after, claim) &&
    (namesakeIn(observed.after, claim) !== undefined || reclaimPolicyOf(claim, observed) !== 'Retain')
  );
}

/** A new init container, or a new Job with the claim, may move the data. */
function mayCopy(
  old: PlacedProgram,
  next: PlacedProgram,
  claim: PersistentVolumeClaim,
  { after, before }: Observed,
): boolean {
  const count = ({ workload }: PlacedProgram): number => workload.spec.initContainers?.length ?? 0;
  const isMover = (user: Workload['object']): boolean =>
    user.kind === 'Job' ? !survivesIn(before, user) : user === next.workload.object && count(next) > count(old);
  return usersOfClaim(claim, after).some(isMover);
}

function startsEmpty({ claim, mount }: DataPlace, { before, changes }: Observed): boolean {
  if (claim === undefined)
    return mount === undefined || (mount.volume?.emptyDir ?? mount.volume?.ephemeral) !== undefined;
  const { dataSource, dataSourceRef, storageClassName, volumeName = '' } = claim.spec;
  const isPrepared =
    !storageClassName ||
    (dataSource ?? dataSourceRef ?? valueAt(changes.get(idOf(claim))?.next, ['spec', 'volumeName'])) !== undefined ||
    changes.has(nameKey({ kind: 'PersistentVolume', name: volumeName }));
  return !isPrepared && !survivesIn(before, claim) && standInTexts(claim).length === 0;
}

/** Each update of such a database does this, so it fails no change. */
function temporaryData(old: PlacedProgram, { before, after }: Observed): readonly Finding[] {
  const [{ object }, { around }] = [old.workload, before.model];
  const { definition } = imageOf(old.placed.container, around);
  const folder = definition?.data?.setOnce.length ? dataFoldersOf(old)?.[0] : undefined;
  if (folder === undefined || !isWell(before.rulings.get(idOf(object)))) return [];
  const { mount } = dataPlaceOf(old, folder);
  const isReplaced = podsOf(object, before).some((pod) => !survivesIn(after, pod));
  if (!isReplaced || (mount !== undefined && mount.volume?.emptyDir === undefined)) return [];
  const text = `${titleOf(object)} loses the data in ${folder} with its old pods, because that folder is on no claim.`;
  return [
    { kind: 'may-fail', reason: 'data-not-kept', object, text, advice: safe('Export the data first, if you need it') },
  ];
}

/** Such as those of a StatefulSet that is deleted or scaled down. */
function unusedClaims({ before, after, changes }: Observed): readonly Finding[] {
  return before.model.around.ofKind('PersistentVolumeClaim').flatMap((object): readonly Finding[] => {
    const [user] = usersOfClaim(object, before).filter(({ kind }) => !kind.endsWith('Job'));
    if (user === undefined || !survivesIn(after, object) || usersOfClaim(object, after).length > 0) return [];
    if (changes.get(idOf(object))?.step?.type === 'left behind' || onlyLacksPods(user, object, after)) return [];
    const text = `${titleOf(object)} stays with its data, and no pod mounts it any more.`;
    const at = changes.has(idOf(object)) ? undefined : { object: objectNameOf(user), path: [] };
    return [{ kind: 'left-behind', reason: 'claim-unused', object, text, at, timeUs: after.timeUs }];
  });
}

/** The workload still asks for the claim, but its new pods haven't come up. */
function onlyLacksPods(user: KubeObject, claim: KubeObject, { rulings }: Snapshot): boolean {
  const ruled = rulings.get(idOf(user));
  if (ruled === undefined || isWell(ruled) || ruled.ruling.state === 'off') return false;
  const namesClaim = (object: KubeObject): boolean =>
    workloadOf(object)?.spec.volumes?.some((each) => each.persistentVolumeClaim?.claimName === claim.metadata.name) ===
    true;
  // A StatefulSet's own claims are in neither version of its pod template.
  return namesClaim(ruled.object) || !namesClaim(user);
}
