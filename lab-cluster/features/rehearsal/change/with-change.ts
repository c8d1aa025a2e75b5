// Joins the effects of a change with what the upgrade has shown under traffic, so that each harm is one finding.
import type { ObjectName } from '../../../manifests/application/model-types.ts';
import { type EffectKind, effectTitles, type SideLine } from '../../change/change-types.ts';
import type { RehearsedChange, RehearsedEffect } from '../rehearsal-types.ts';
import type { Merged, Reported, Round } from '../rounds.ts';
import type { Symptom } from '../run/symptom.ts';
import type { TriedChange } from './tried-change.ts';

interface Joined {
  /** In place of those of the round. */
  readonly seen: readonly Reported[];
  readonly change: RehearsedChange;
}

const UPGRADE = 'upgrade';
/** The effects that can stand for the same harm as a symptom. */
const KINDS: Partial<Record<Symptom['type'], readonly EffectKind[]>> = {
  loss: ['unavailable', 'fails-now'],
  stuck: ['fails-now'],
  'closed-port': ['fails-now'],
  'data-lost': ['data-deleted'],
  'mount-changed': ['data-deleted'],
};

/** `old`: what the other scenarios find in the previous version. */
export function withChange(
  round: Round,
  tried: TriedChange,
  ignored: readonly string[],
  old: readonly Merged[],
): Joined {
  const own = round.seen.filter(({ scenarios }) => scenarios.includes(UPGRADE));
  const harms = tried.effects.filter(({ fails, isAccepted }) => fails || isAccepted);
  const shared = own.filter((seen) => seen.isShared && !seen.isIgnored);
  const kept = own.filter((seen) => !shared.includes(seen) && addsTo(harms, seen));
  // The name of the cause and the name of the effect accept the same harm.
  const effects = tried.effects.map((effect) => {
    const twins = own.filter((seen) => isSameHarm(effect, seen));
    const isWanted = effect.fails && twins.length > 0 && twins.every(({ isIgnored }) => isIgnored);
    return isWanted ? { ...effect, fails: false, isAccepted: true, acceptWith: undefined } : effect;
  });
  const isOld = (seen: Merged): boolean =>
    isWeakness(seen) && old.some((each) => isWeakness(each) && each.key === seen.key);
  const seen = round.seen.flatMap((each): readonly Merged[] => {
    const scenarios = each.scenarios.filter((name) => (name === UPGRADE ? kept.includes(each) : !isOld(each)));
    return scenarios.length === 0 ? [] : [{ ...each, scenarios }];
  });
  const unnamed = effects.filter(
    (effect) =>
      (effect.fails || effect.isAccepted) &&
      !kept.some((each) => each.verdict === 'finding' && isSameHarm(effect, each)),
  );
  const unjudged = tried.notJudged.map(({ text, place, objects: [object] }): Reported => {
    // Without an object, it is a part such as a remote chart.
    const cause = object === undefined ? 'left-out' : 'not-tried';
    return {
      ...entryOf(text, object, place),
      cause,
      isIgnored: ignored.includes(cause),
      verdict: 'not-judged',
      what: 'A part of the change is not judged',
    };
  });
  const questions = effects
    .filter(({ isQuestion }) => isQuestion)
    .map(
      ({ text, object, place }): Reported => ({
        ...entryOf(text, object, place),
        cause: 'not-tried',
        verdict: 'not-judged',
        what: 'The change leaves a question open',
      }),
    );
  const weaknesses = round.seen.filter((each) => isOld(each) || shared.includes(each));
  const sharedWeaknesses = weaknesses.map(({ cause, what, because, scenarios }) => ({
    cause,
    what,
    because,
    scenarios,
  }));
  const { notJudged: _notJudged, assumptions: _assumptions, ...facts } = tried;
  const sharedLosses = [...new Set(shared.map(({ cause, object }) => `${cause}:${object?.name}`))];
  return {
    seen: [...seen, ...unnamed.map(findingOf), ...questions, ...unjudged],
    change: { ...facts, effects, sharedLosses, sharedWeaknesses },
  };
}

export function isWeakness({ verdict, isIgnored }: Merged): boolean {
  return verdict === 'finding' && !isIgnored;
}

/**
 * The change's report judges whether objects work. Traffic adds lost requests and files, and causes that have a repair.
 */
function addsTo(harms: readonly RehearsedEffect[], seen: Merged): boolean {
  const twins = harms.filter((effect) => isSameHarm(effect, seen));
  const isSpecific = seen.verdict === 'finding' && (seen.cause !== 'broken' || seen.plan !== undefined);
  if (twins.length > 0) return isSpecific && twins.some(({ fails }) => fails);
  return seen.symptom !== 'stuck' || (isSpecific && seen.cause !== 'broken');
}

function isSameHarm({ kind, object, others }: RehearsedEffect, seen: Merged): boolean {
  if (seen.isShared || KINDS[seen.symptom]?.includes(kind) !== true) return false;
  const isIt = (name: ObjectName): boolean =>
    seen.involved.some(
      (each) => each.kind === name.kind && each.name === name.name && each.namespace === name.namespace,
    );
  return [object ?? [], others].flat().some(isIt);
}

function findingOf({ kind, object, text, advice, place, isAccepted, instant }: RehearsedEffect): Reported {
  return {
    ...entryOf(text, object, place),
    ...(instant && { instant }),
    cause: kind,
    verdict: 'finding',
    what: `${effectTitles[kind]}${object === undefined ? '' : `: ${object.kind} ${object.name}`}`,
    advice: advice || undefined,
    isIgnored: isAccepted,
  };
}

function entryOf(
  text: string,
  object: ObjectName | undefined,
  line: SideLine | undefined,
): Omit<Reported, 'cause' | 'verdict' | 'what'> {
  return {
    key: '',
    because: text.replace(/\.$/, ''),
    object,
    field: [],
    // A line of the previous version would mark something else in today's file.
    place: line?.side === 'next' ? { path: line.file, line: line.line, start: 0, end: 0 } : undefined,
    seconds: 0,
    isOpenEnded: false,
    scenarios: [UPGRADE],
    instant: { scenario: UPGRADE, options: {}, inputs: [], timeUs: 0 },
    isOfChange: true,
    isIgnored: false,
  };
}
