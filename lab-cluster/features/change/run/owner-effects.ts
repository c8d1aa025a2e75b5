// Adds what the files say about Flux and Argo CD objects to a run's effects, and lets nothing fail that rests on an
// assumption.
import { isIgnored } from '../../../base/causes/ignored.ts';
import { headsOf } from '../../../manifests/project/applications/heads.ts';
import { ownerName } from '../../../manifests/project/gitops/owner-facts.ts';
import type { ChangeEffect, ChangeRequest, EnvironmentReport, Side } from '../change-types.ts';
import type { TouchedEnvironment } from '../touched/touched-types.ts';
import { verdictOn } from '../watch/reported.ts';
import { titlesOf } from '../watch/words.ts';

/** In spite of these, the owner applies its files. */
const NOT_BLOCKING = [
  'emptied-variable',
  'missing-health-check',
  'shared-object-pruned',
  'remote-objects-pruned',
  'prunes-itself',
];

export function withOwnerEffects(
  report: EnvironmentReport,
  { pairs, blocked }: TouchedEnvironment,
  request: ChangeRequest,
): EnvironmentReport {
  const ofOwners = blocked.map(({ owner, isProven, isRepaired, place, ...words }): ChangeEffect => {
    const subject = {
      kind: isRepaired ? 'repaired' : isProven ? 'fails-now' : 'may-fail',
      object: ownerName(owner),
    } as const;
    const isWanted = [subject.kind, words.reason].some((name) =>
      isIgnored(name, subject.object.name, request.accepted),
    );
    const side: Side = place?.side === 'before' ? 'previous' : 'next';
    const line = place && { file: request.showPath(place.path, side), line: place.line, side };
    const doubt = isRepaired ? 'remark' : 'question';
    return {
      ...subject,
      ...words,
      fields: [],
      place: line,
      ...verdictOn(subject, isProven ? 'failure' : doubt, isWanted),
    };
  });
  const changed = pairs
    .filter(({ isChanged }) => isChanged)
    .map(({ before, after }) => [before ?? [], after ?? []].flat());
  const assumed = changed.filter((sides) => sides.some(({ assumption }) => assumption !== undefined));
  const heads = assumed.flat().flatMap(({ parts }) => parts.flatMap(headsOf));
  const isAssumed = ({ object }: ChangeEffect): boolean =>
    (assumed.length > 0 && assumed.length === changed.length) ||
    heads.some(({ kind, name }) => kind === object?.kind && name === object.name);
  const all = [...ofOwners, ...report.effects];
  const doubtful = all.filter((effect) => effect.fails && isAssumed(effect));
  const text = 'This harm does not count as a failure, because it rests on an assumption about its application.';
  const stopped = blocked.flatMap(({ owner, reason, isRepaired }) =>
    isRepaired || NOT_BLOCKING.includes(reason) || report.effects.length === 0 ? [] : ownerName(owner),
  );
  const unblocked =
    stopped.length === 0 ? [] : [`The other effects show what happens once nothing blocks ${titlesOf(stopped)}.`];
  return {
    ...report,
    effects: all.map((effect) =>
      doubtful.includes(effect) ? { ...effect, fails: false, acceptWith: undefined } : effect,
    ),
    notJudged: [
      ...report.notJudged,
      ...doubtful
        .slice(0, 1)
        .map(({ place }) => ({ text, place, objects: doubtful.flatMap(({ object }) => object ?? []) })),
    ],
    assumptions: [
      ...report.assumptions,
      ...unblocked,
      ...new Set(assumed.flat().flatMap(({ assumption }) => assumption ?? [])),
    ],
  };
}
