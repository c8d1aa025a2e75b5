// Finds the programs that no longer see their data, although its claim still exists.
import type { PersistentVolumeClaim } from '../../../../api/core/persistent-volume-claim/types.ts';
import { standInTexts } from '../../../../api/shared/object/stand-in.ts';
import { valueAt } from '../../../../api/shared/schema/field-path.ts';
import { type ContainerSettings, settingsOf } from '../../../../manifests/application/container-settings.ts';
import { absolutePath, isPersistent, type Mount, mountAt, mountsOf } from '../../../../manifests/application/hazards/reading/mounts.ts';
import { imageOf } from '../../../../manifests/application/hazards/reading/image-facts.ts';
import { knownDataFolders } from '../../../../manifests/application/known-data-folders.ts';
import { containerSuccessors } from '../../../../manifests/application/successors.ts';
import type { PlacedContainer, Workload } from '../../../../manifests/application/workload.ts';
import { parseImageReference } from '../../../../components/node/images/image-reference.ts';
import { nameKey, objectNameOf } from '../../../try/trial.ts';
import { isRepairedInFiles } from '../../watch/comparison.ts';
import type { Finding, Observed } from '../../watch/observed.ts';
import { idOf, isWell, namesakeIn, type Snapshot, survivesIn } from '../../watch/snapshot.ts';
import { titleOf } from '../../watch/words.ts';
import { reclaimPolicyOf, usersOfClaim } from './data-deleted.ts';
import { safe } from '../../../../base/text/repair-harm.ts';

export interface PlacedProgram {
  readonly workload: Workload;
  readonly placed: PlacedContainer;
  readonly snapshot: Snapshot;
}

interface DataPlace {
  readonly mount: Mount | undefined;
  /** For a claim template, that of the first pod. */
  readonly claim: PersistentVolumeClaim | undefined;
  /** Within the volume. */
  readonly folder: string;
}

export function unmountedData(observed: Observed): readonly Finding[] {
  const ofPrograms = programsIn(observed).flatMap(([old, next]) => [...ofProgram(old, next, observed), ...temporaryData(old, observed)]);
  return [...ofPrograms, ...unusedClaims(observed)];
}

/** The two versions of each container that may have written data. */
export function programsIn(observed: Observed): readonly (readonly [PlacedProgram, PlacedProgram])[] {
  const { successors, before, after } = observed;
  const programOf = ({ container }: PlacedContainer): unknown =>
    parseImageReference(container.image ?? '')
      ?.repository.split('/')
      .at(-1);
  return [...successors].flatMap(([old, next]) => {
    const earlier = before.rulings.get(idOf(old.object));
    // A failure of both versions, such as a withdrawn image, may not occur in the user's cluster. A repaired one left no data.
    const hasNeverRun =
      earlier?.ruling.state === 'broken' &&
      earlier.why.cause?.name !== 'image-not-pulled' &&
      (earlier.ruling.mistake === undefined || isRepairedInFiles(earlier, observed));
    if (hasNeverRun || old.object.kind.endsWith('Job')) return [];
    return [...containerSuccessors(old, next)]
      .filter(([first, second]) => old.object.metadata.name === next.object.metadata.name || programOf(first) === programOf(second))
      .map(
        ([first, second]) =>
          [
            { workload: old, placed: first, snapshot: before },
            { workload: next, placed: second, snapshot: after },
          ] as const,
      );
  });
}

export function dataFoldersOf({ workload, placed, snapshot }: PlacedProgram): readonly string[] | undefined {
  return knownDataFolders(workload, placed, snapshot.model.around);
}

export function settingsIn({ workload, placed, snapshot }: PlacedProgram): ContainerSettings {
  return settingsOf(workload, placed, snapshot.model.around);
}

export function dataPlaceOf({ workload, placed, snapshot }: PlacedProgram, path: string): DataPlace {
  const mount = mountAt(path, mountsOf(placed, workload));
  const { namespace, name: owner } = workload.object.metadata;
  const first = Number(valueAt(workload.object, ['spec', 'ordinals', 'start']) ?? 0);
  const name = mount?.volume ? mount.volume.persistentVolumeClaim?.claimName : mount && `${mount.mount.name}-${owner}-${first}`;
  const [claim] = snapshot.model.around.named<PersistentVolumeClaim>({ kind: 'PersistentVolumeClaim', namespace, name: name ?? '' });
  return {
    mount,
    claim,
    folder: absolutePath(`${mount?.mount.subPath ?? mount?.mount.subPathExpr ?? ''}/${path.slice(mount?.at.length)}`),
  };
}

export function isSamePlace(left: DataPlace, right: DataPlace): boolean {
  return left.claim !== undefined && left.claim.metadata.uid === right.claim?.metadata.uid && left.folder === right.folder;
}

function ofProgram(old: PlacedProgram, next: PlacedProgram, observed: Observed): readonly Finding[] {
  const [known, nextKnown] = [dataFoldersOf(old), dataFoldersOf(next)];
  const isKnown = known !== undefined && nextKnown !== undefined;
  const written = ({ placed, workload }: PlacedProgram): readonly string[] =>
    mountsOf(placed, workload).flatMap((each) => (isPersistent(each) && each.mount.readOnly !== true ? each.at : []));
  return (isKnown ? known : written(old)).flatMap((path): readonly Finding[] => {
    const was = dataPlaceOf(old, path);
    const { claim } = was;
    if (claim === undefined || isReportedAsDeleted(claim, observed)) return [];
    const candidates = (isKnown ? nextKnown : [path, ...written(next)]).map((each) => dataPlaceOf(next, each));
    const [now] = candidates;
    if (now === undefined || candidates.some((each) => isSamePlace(was, each))) return [];
    // An unknown program may no longer need a folder that has no volume now.
    if (!isKnown && (now.mount === undefined || now.mount.isProjected)) return [];
    const { object } = next.workload;
    const isSameClaim = now.claim?.metadata.uid === claim.metadata.uid;
    if (isSameClaim && isSamePlace(was, dataPlaceOf(next, path)) && (isOnlyMount(was, old) || isOnlyMount(now, next))) return [];
    const isSure = !mayCopy(old, next, claim, observed) && (isSameClaim ? isKnown : startsEmpty(now, observed));
    const place = isSameClaim
      ? `the folder ${now.folder} of the claim instead of ${was.folder}`
      : now.claim
        ? titleOf(now.claim) + (now.claim.metadata.namespace === claim.metadata.namespace ? '' : ` in ${now.claim.metadata.namespace}`)
        : 'no claim';
    return [
      {
        kind: isSure ? 'data-deleted' : 'may-fail',
        reason: 'starts-empty',
        object: claim,
        others: [objectNameOf(object)],
        subjects: [objectNameOf(object)],
        text: `${titleOf(object)} ${isSure ? 'starts' : 'may start'} without its data, which stays in the volume of ${titleOf(claim)}. It now uses ${place}.`,
        advice: safe('Use the same claim and folder as before, or copy the data first'),
        fails: isSure,
        at: { object: objectNameOf(object), path: now.mount?.path ?? next.placed.path },
        timeUs: observed.after.timeUs,
      },
    ];
  });
}

/** A script or a file names the mount, so the folder within it is unknown. */
function isOnlyMount({ mount }: DataPlace, program: PlacedProgram): boolean {
  const { words, files } = settingsIn(program);
  return mount !== undefined && [...words, ...files.values()].some(({ text }) => text.includes(mount.at));
}

/** The data of a deleted claim lasts only in a retained volume. */
function isReportedAsDeleted(claim: PersistentVolumeClaim, observed: Observed): boolean {
  return (
    !survivesIn(observed.after, claim) && (namesakeIn(observed.after, claim) !== undefined || reclaimPolicyOf(claim, observed) !== 'Retain')
  );
}

/** A new init container, or a new Job with the claim, may move the data. */
function mayCopy(old: PlacedProgram, next: PlacedProgram, claim: PersistentVolumeClaim, { after, before }: Observed): boolean {
  const count = ({ workload }: PlacedProgram): number => workload.spec.initContainers?.length ?? 0;
  const isMover = (user: Workload['object']): boolean =>
    user.kind === 'Job' ? !survivesIn(before, user) : user === next.workload.object && count(next) > count(old);
  return usersOfClaim(claim, after).some(isMover);
}

export function startsEmpty({ claim, mount }: DataPlace, { before, changes }: Observed): boolean {
  if (claim === undefined) return mount === undefined || (mount.volume?.emptyDir ?? mount.volume?.ephemeral) !== undefined;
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
  const isReplaced = around.ofKind('Pod').some((pod) => around.topOwner(pod) === object && !survivesIn(after, pod));
  if (!isReplaced || (mount !== undefined && mount.volume?.emptyDir === undefined)) return [];
  const text = `${titleOf(object)} loses the data in ${folder} with its old pods, because that folder is on no claim.`;
  return [{ kind: 'may-fail', reason: 'data-not-kept', object, text, advice: safe('Export the data first, if you need it') }];
}

/** Such as those of a StatefulSet that is deleted or scaled down. */
function unusedClaims({ before, after, changes }: Observed): readonly Finding[] {
  return before.model.around.ofKind('PersistentVolumeClaim').flatMap((object): readonly Finding[] => {
    const [user] = usersOfClaim(object, before).filter(({ kind }) => !kind.endsWith('Job'));
    if (user === undefined || !survivesIn(after, object) || usersOfClaim(object, after).length > 0) return [];
    if (changes.get(idOf(object))?.step?.type === 'left behind') return [];
    const text = `${titleOf(object)} stays with its data, and no pod mounts it any more.`;
    const at = changes.has(idOf(object)) ? undefined : { object: objectNameOf(user), path: [] };
    return [{ kind: 'left-behind', reason: 'claim-unused', object, text, at, timeUs: after.timeUs }];
  });
}
