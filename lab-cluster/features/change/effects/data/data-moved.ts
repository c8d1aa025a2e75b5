// Finds the programs that may look for their data in another place, because their mounts change.
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { isBelow } from '../../../../clients/rendering/is-below.ts';
import { type Mount, mountsOf } from '../../../../manifests/application/hazards/reading/mounts.ts';
import { workloadOf } from '../../../../manifests/application/workload.ts';
import { textsAt } from '../../../../manifests/project/needs/survey.ts';
import type { Finding, Observed } from '../../watch/observed.ts';
import { namesakeIn, survivesIn, type Version } from '../../watch/snapshot.ts';
import { titleOf } from '../../watch/words.ts';
import { dataFoldersOf, dataPlaceOf, isSamePlace, type PlacedProgram, programsIn, settingsIn, startsEmpty } from './data-unmounted.ts';

interface Move {
  readonly field: Path;
  readonly because: string;
  /** It is empty now. */
  readonly folder?: string;
}

export function movedData(observed: Observed): readonly Finding[] {
  return programsIn(observed).flatMap(([old, next]): readonly Finding[] => {
    const { object } = next.workload;
    const rules = dataFoldersOf(next) === undefined ? [leftVolumes, movedMounts] : [leftVolumes];
    const [move] = rules.flatMap((rule) => rule(old, next, observed));
    if (move === undefined) return [];
    const fails = move.folder !== undefined && dataFoldersOf(next)?.some((folder) => isBelow(folder, move.folder ?? '')) === true;
    const text = `${titleOf(object)} ${fails ? 'starts' : 'may start'} without its data: ${move.because}.`;
    const advice = safe('Keep the old place, or copy the data first');
    return [{ kind: fails ? 'data-deleted' : 'may-fail', reason: 'starts-empty', object, fields: [move.field], text, advice, fails }];
  });
}

function leftVolumes(old: PlacedProgram, next: PlacedProgram, observed: Observed): readonly Move[] {
  return writtenMounts(old, observed.previous).flatMap(({ at, volume, mount }) => {
    const source = mount.readOnly ? undefined : volume?.hostPath ? 'a host path' : volume?.['nfs'] ? 'an NFS share' : undefined;
    const now = dataPlaceOf(next, at);
    if (source === undefined || now.mount === undefined || now.claim === undefined || !startsEmpty(now, observed)) return [];
    return { field: now.mount.path, folder: at, because: `${at} moves from ${source} to the new ${titleOf(now.claim)}` };
  });
}

/** Without the stand-ins of their volumes. */
function writtenMounts({ workload, placed }: PlacedProgram, version: Version): readonly Mount[] {
  const written = workloadOf(namesakeIn(version, workload.object) ?? workload.object);
  const same = written?.containers.find(({ container }) => container.name === placed.container.name);
  return written && same ? mountsOf(same, written) : [];
}

function movedMounts(old: PlacedProgram, next: PlacedProgram): readonly Move[] {
  if (old.placed.container.image !== next.placed.container.image) return [];
  const [mounts, oldMounts] = [mountsOf(next.placed, next.workload), mountsOf(old.placed, old.workload)];
  const { variables, words, files } = settingsIn(next);
  const isNew = ({ at }: Mount): boolean =>
    !oldMounts.some((each) => each.at === at) &&
    ![...variables.values(), ...words, ...files.values()].some(({ text }) => text.includes(at));
  return oldMounts.flatMap(({ at, mount }) => {
    const was = dataPlaceOf(old, at);
    const moved = mounts.find((each) => isNew(each) && isSamePlace(was, dataPlaceOf(next, each.at)));
    if (was.claim === undefined || mount.readOnly || !survivesIn(next.snapshot, was.claim)) return [];
    if (isIdle(mount.name, next)) return { field: next.placed.path, because: `it no longer mounts ${titleOf(was.claim)}` };
    if (moved === undefined) return [];
    return { field: moved.path, because: `${titleOf(was.claim)} moves from ${at} to ${moved.at}, and no setting names the new folder` };
  });
}

/** The pod still has the volume, so its claim does not show as left behind. */
function isIdle(volume: string, { workload: { object, spec, containers } }: PlacedProgram): boolean {
  const names = [...textsAt(spec, 'volumes.*.name'), ...textsAt(object, 'spec.volumeClaimTemplates.*.metadata.name')];
  return names.includes(volume) && !textsAt(containers, '*.container.volumeMounts.*.name').includes(volume);
}
