// Pairs the two versions of each container, and finds where it keeps its data.
import type { PersistentVolumeClaim } from '../../../../api/core/persistent-volume-claim/types.ts';
import { valueAt } from '../../../../api/shared/schema/field-path.ts';
import { parseImageReference } from '../../../../components/node/images/image-reference.ts';
import { type ContainerSettings, settingsOf } from '../../../../manifests/application/container-settings.ts';
import {
  absolutePath,
  type Mount,
  mountAt,
  mountsOf,
} from '../../../../manifests/application/hazards/reading/mounts.ts';
import { knownDataFolders } from '../../../../manifests/application/known-data-folders.ts';
import { containerSuccessors } from '../../../../manifests/application/successors.ts';
import type { PlacedContainer, Workload } from '../../../../manifests/application/workload.ts';
import { isRepairedInFiles } from '../../watch/comparison.ts';
import type { Observed } from '../../watch/observed.ts';
import { idOf, namesakeIn, type Snapshot } from '../../watch/snapshot.ts';

export interface PlacedProgram {
  readonly workload: Workload;
  readonly placed: PlacedContainer;
  readonly snapshot: Snapshot;
}

export interface DataPlace {
  readonly mount: Mount | undefined;
  /** For a claim template, that of the first pod. */
  readonly claim: PersistentVolumeClaim | undefined;
  /** Within the volume. */
  readonly folder: string;
}

/** The two versions of each container that may have written data. */
export function programsIn(observed: Observed): readonly (readonly [PlacedProgram, PlacedProgram])[] {
  const { successors, before, after } = observed;
  const programOf = ({ container }: PlacedContainer): unknown =>
    parseImageReference(container.image ?? '')
      ?.repository.split('/')
      .at(-1);
  return [...successors].flatMap(([old, next]) => {
    if (hasNeverRun(old, observed) || old.object.kind.endsWith('Job')) return [];
    return [...containerSuccessors(old, next)]
      .filter(
        ([first, second]) =>
          old.object.metadata.name === next.object.metadata.name || programOf(first) === programOf(second),
      )
      .map(([first, second]) => [placedIn(before, old, first), placedIn(after, next, second)] as const);
  });
}

/**
 * A failure of both versions, such as a withdrawn image, may not occur in the user's cluster. A repaired one left no
 * data.
 */
function hasNeverRun({ object }: Workload, observed: Observed): boolean {
  const earlier = observed.before.rulings.get(idOf(object));
  if (earlier?.ruling.state !== 'broken' || earlier.why.cause?.name === 'image-not-pulled') return false;
  const { mistake } = earlier.ruling;
  if (mistake === undefined) return true;
  // It may well run on the user's disks, as PostgreSQL does on the root of a volume without lost+found.
  const written = namesakeIn(observed.previous, object);
  const same = written && observed.previous.model.mistakesOf(written).find(({ name }) => name === mistake.name);
  return same?.outcome !== 'may-fail' && isRepairedInFiles(earlier, observed);
}

function placedIn(snapshot: Snapshot, workload: Workload, placed: PlacedContainer): PlacedProgram {
  return { workload, placed, snapshot };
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
  const name = mount?.volume
    ? mount.volume.persistentVolumeClaim?.claimName
    : mount && `${mount.mount.name}-${owner}-${first}`;
  const [claim] = snapshot.model.around.named<PersistentVolumeClaim>({
    kind: 'PersistentVolumeClaim',
    namespace,
    name: name ?? '',
  });
  return {
    mount,
    claim,
    folder: absolutePath(`${mount?.mount.subPath ?? mount?.mount.subPathExpr ?? ''}/${path.slice(mount?.at.length)}`),
  };
}

export function isSamePlace(left: DataPlace, right: DataPlace): boolean {
  return (
    left.claim !== undefined && left.claim.metadata.uid === right.claim?.metadata.uid && left.folder === right.folder
  );
}
