// Finds the programs that keep their claim, and may not be able to use its files: as another user, or as another PostgreSQL.
import { isPersistent, mountsOf } from '../../../clients/application/hazards/reading/mounts.ts';
import { parseImageReference } from '../../../components/node/images/image-reference.ts';
import type { Finding, Observed } from '../watch/observed.ts';
import { idOf } from '../watch/snapshot.ts';
import { titleOf } from '../watch/words.ts';
import { dataPlaceOf, isSamePlace, type PlacedProgram, programsIn } from './data-unmounted.ts';

type Risk = Pick<Finding, 'reason' | 'text' | 'advice' | 'fields'>;

export function unusableData(observed: Observed, earlier: readonly Finding[]): readonly Finding[] {
  const failed = new Set(earlier.flatMap(({ kind, object }) => (object && kind === 'fails-now' ? idOf(object) : [])));
  const findings = programsIn(observed).flatMap(([old, next]): readonly Finding[] => {
    const { object } = next.workload;
    const kept = mountsOf(next.placed, next.workload).find(
      (each) => isPersistent(each) && each.mount.readOnly !== true && isSamePlace(dataPlaceOf(old, each.at), dataPlaceOf(next, each.at)),
    );
    const claim = kept && dataPlaceOf(next, kept.at).claim;
    if (claim === undefined || failed.has(idOf(object))) return [];
    const risks = [otherUser, otherPostgres].flatMap((rule) => rule(old, next, titleOf(claim)) ?? []);
    return risks.map((risk) => ({ ...risk, kind: 'may-fail', object, text: `${titleOf(object)} ${risk.text}` }));
  });
  return [...new Map(findings.map((each) => [each.text, each])).values()];
}

function otherUser(old: PlacedProgram, next: PlacedProgram, claim: string): Risk | undefined {
  const [from, to] = [old, next].map(
    ({ placed, workload }) => placed.container.securityContext?.runAsUser ?? workload.spec.securityContext?.runAsUser,
  );
  const { securityContext, initContainers = [] } = next.workload.spec;
  if (!to || from === to || initContainers.some(({ command, args }) => /\bchown\b/.test([command, args].join()))) return undefined;
  const hasGroup = securityContext?.fsGroup !== undefined;
  const when = hasGroup ? ' if the volume ignores fsGroup, as NFS and hostPath do' : ', because no fsGroup hands them over';
  const holder = next.placed.container.securityContext?.runAsUser === undefined ? [...next.workload.path, 'spec'] : next.placed.path;
  return {
    reason: 'user-changed',
    fields: [[...holder, 'securityContext', 'runAsUser']],
    text: `now runs as user ${to}, and ${from === undefined ? "the image's own user" : `user ${from}`} wrote the files in ${claim}. It may be denied access${when}.`,
    advice: `Change the owner of the files first${hasGroup ? '' : ', or set fsGroup'}`,
  };
}

function otherPostgres(old: PlacedProgram, next: PlacedProgram, claim: string): Risk | undefined {
  const [from, to] = [old, next].map(({ placed }) => {
    const { repository = '', tag = '' } = parseImageReference(placed.container.image ?? '') ?? {};
    return postgresMajorOf(repository, tag);
  });
  if (from === undefined || to === undefined || from === to) return undefined;
  return {
    reason: 'data-version',
    fields: [[...next.placed.path, 'image']],
    text: `goes from PostgreSQL ${from} to ${to}, which cannot read the old data in ${claim} unless something converts it.`,
    advice: 'Dump and restore the data, or run pg_upgrade',
  };
}

export function postgresMajorOf(image: string, tag: string): string | undefined {
  if (/(?:^|\/)(?:postgres(?:ql)?(?:-repmgr)?|postgis)$/.test(image)) return /^\d\d(?=$|[.@-])/.exec(tag)?.[0];
  return /pgvecto|timescaledb|vchord/.test(image) ? /\bpg(\d\d)\b/.exec(tag)?.[1] : undefined;
}
