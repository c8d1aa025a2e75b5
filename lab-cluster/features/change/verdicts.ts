// Gives each object one verdict, and decides what the report shows beside it. The rules in `effects/` know nothing of
// each other.
import { NO_ADVICE } from '../../base/text/repair-harm.ts';
import type { ObjectName } from '../../manifests/application/model-types.ts';
import { nameKey } from '../../manifests/application/object-names.ts';
import { grouped } from '../../manifests/application/surroundings.ts';
import { type ChangeEffect, type EnvironmentReport, type Reason, type Verdict, verdicts } from './change-types.ts';

/** What a verdict makes untrue or pointless. A program that does not start does not start without its data either. */
const OVERRULES: Partial<Record<Verdict, readonly string[]>> = {
  rejected: ['not-judged', 'repaired'],
  'fails-now': ['data-deleted', 'fails-at-restart', 'not-judged', 'may-fail', 'repaired'],
  'data-deleted': ['not-judged', 'repaired'],
  'fails-at-restart': ['not-judged', 'may-fail', 'repaired'],
  'not-judged': ['repaired'],
};

/** These name a loss that happens whether or not the object works. */
const LOSSES: readonly Reason[] = [
  'data-not-kept',
  'permission-lost',
  'address-lost',
  'lost-in-merge',
  'immutable-field',
];

interface Claim {
  readonly verdict: Verdict;
  readonly subjects: readonly ObjectName[];
  /** It is accepted, or about a single request. So it must not hide what decides the exit code. */
  readonly isWeak?: boolean;
}

export function withVerdicts(report: EnvironmentReport): EnvironmentReport {
  const claims: readonly Claim[] = [
    // A removed route says nothing about the routes that remain.
    ...report.effects.filter(({ reason }) => reason !== 'route-removed').map(claimOf),
    ...report.notJudged.map(({ objects }): Claim => ({ verdict: 'not-judged', subjects: objects })),
    ...report.workloads.map(({ object, verdict }) => ({ verdict, subjects: [object] })),
  ];
  const byAll = verdictsBy(claims);
  const byStrong = verdictsBy(claims.filter(({ isWeak }) => !isWeak));
  const isOverruled = (kind: string, subjects: readonly ObjectName[], verdictOf: typeof byAll): boolean =>
    subjects.length > 0 && subjects.every((each) => OVERRULES[verdictOf(each)]?.includes(kind));
  const isShown = (effect: ChangeEffect): boolean =>
    isCertain(effect) || !isOverruled(effect.kind, claimOf(effect).subjects, effect.fails ? byStrong : byAll);
  // A restart is no cure for old configuration if the new one fails.
  const late = report.effects.filter(({ kind }) => kind === 'fails-at-restart');
  const failing = new Set(late.flatMap((effect) => [...claimOf(effect).subjects, ...effect.others]).map(nameKey));
  const withSafeAdvice = (effect: ChangeEffect): ChangeEffect => {
    const wouldFail = effect.kind === 'old-configuration' && effect.others.some((user) => failing.has(nameKey(user)));
    return wouldFail ? { ...effect, advice: NO_ADVICE } : effect;
  };
  return {
    ...report,
    effects: report.effects
      .filter(isShown)
      .map(({ subjects: _subjects, isLogin: _isLogin, ...effect }) => withSafeAdvice(effect)),
    notJudged: report.notJudged.filter(({ objects }) => !isOverruled('not-judged', objects, byStrong)),
    workloads: report.workloads.map(({ object }) => ({ object, verdict: byAll(object) })),
  };
}

function verdictsBy(claims: readonly Claim[]): (object: ObjectName) => Verdict {
  const byObject = grouped(claims, ({ subjects }) => subjects.map(nameKey));
  return (object) =>
    verdicts.find((verdict) => byObject.get(nameKey(object))?.some((each) => each.verdict === verdict)) ?? 'works';
}

function claimOf({ kind, reason, object, subjects = [object ?? []].flat(), fails, isAccepted }: ChangeEffect): Claim {
  const verdict = verdicts.find((each) => each === kind) ?? 'works';
  const isHarm = verdicts.indexOf(verdict) < verdicts.indexOf('not-judged') || reason === 'immutable-field';
  const isUnproven = isHarm && !fails && !isAccepted;
  return { verdict: isUnproven ? 'not-judged' : verdict, subjects, isWeak: isAccepted || reason === 'worse-answer' };
}

/** A request has shown it, or no verdict changes it. */
function isCertain({ kind, reason, answers = [] }: ChangeEffect): boolean {
  return answers.length > 0 || LOSSES.includes(reason) || (kind === 'data-deleted' && reason !== 'starts-empty');
}
