// Finds the programs that keep their claim, and may not be able to use its files: as another user, or in another
// version.
import { safe } from '../../../../base/text/repair-harm.ts';
import { imageOf } from '../../../../manifests/application/hazards/reading/image-facts.ts';
import { isPersistent, mountsOf } from '../../../../manifests/application/hazards/reading/mounts.ts';
import { titleOf } from '../../../../manifests/application/object-names.ts';
import type { Finding, Observed } from '../../watch/observed.ts';
import { idOf, isWell } from '../../watch/snapshot.ts';
import { dataPlaceOf, isSamePlace, type PlacedProgram, programsIn } from './programs.ts';

type Risk = Pick<Finding, 'reason' | 'text' | 'advice' | 'fields'>;

export function unusableData(observed: Observed): readonly Finding[] {
  return programsIn(observed).flatMap(([old, next]): readonly Finding[] => {
    const { object } = next.workload;
    const kept = mountsOf(next.placed, next.workload).find(
      (each) =>
        isPersistent(each) &&
        each.mount.readOnly !== true &&
        isSamePlace(dataPlaceOf(old, each.at), dataPlaceOf(next, each.at)),
    );
    const claim = kept && dataPlaceOf(next, kept.at).claim;
    if (claim === undefined) return [];
    const risks = [otherUser, otherVersion].flatMap((rule) => rule(old, next, titleOf(claim)) ?? []);
    return risks.map((risk) => ({ ...risk, kind: 'may-fail', object, text: `${titleOf(object)} ${risk.text}` }));
  });
}

function otherUser(old: PlacedProgram, next: PlacedProgram, claim: string): Risk | undefined {
  const [from, to] = [old, next].map(
    ({ placed, workload }) => placed.container.securityContext?.runAsUser ?? workload.spec.securityContext?.runAsUser,
  );
  const { securityContext, initContainers = [] } = next.workload.spec;
  if (!to || from === to || initContainers.some(({ command, args }) => /\bchown\b/.test([command, args].join())))
    return undefined;
  const hasGroup = securityContext?.fsGroup !== undefined;
  const when = hasGroup
    ? ' if the volume ignores fsGroup, as NFS and hostPath do'
    : ', because no fsGroup hands them over';
  const holder =
    next.placed.container.securityContext?.runAsUser === undefined ? [...next.workload.path, 'spec'] : next.placed.path;
  return {
    reason: 'user-changed',
    fields: [[...holder, 'securityContext', 'runAsUser']],
    text: `now runs as user ${to}, and ${from === undefined ? "the image's own user" : `user ${from}`} wrote the files in ${claim}. It may be denied access${when}.`,
    advice: safe(`Change the owner of the files first${hasGroup ? '' : ', or set fsGroup'}`),
  };
}

/** The run shows what an image file says about old data, but only if the old version has started and written some. */
function otherVersion(old: PlacedProgram, next: PlacedProgram, claim: string): Risk | undefined {
  const { conditions = [] } = imageOf(next.placed.container, next.snapshot.model.around).definition ?? {};
  const checksData = conditions.some(({ when }) => when.data === 'newer');
  if (checksData && isWell(old.snapshot.rulings.get(idOf(old.workload.object)))) return undefined;
  // For any other image, a bare number may just count its builds.
  const major = checksData ? /:v?(\d\d?)(?:[.-][^/]*)?$/ : /:v?(\d\d?)[.-][^/]*$/;
  const [from, to] = [old, next].map(({ placed }) => major.exec(placed.container.image ?? '')?.[1]);
  if (from === undefined || to === undefined || from === to) return undefined;
  const text = `goes from major version ${from} to ${to}. kubelab does not know whether that can read the old data in ${claim}.`;
  return {
    reason: 'data-version',
    fields: [[...next.placed.path, 'image']],
    text,
    advice: safe("Check the program's upgrade notes"),
  };
}
