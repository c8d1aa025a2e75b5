// Says what a changed field has gained and what it costs, from the differences between the runs.
import { counted, upperFirst } from '../../../base/text/phrases.ts';
import type { ComparisonWords } from '../../../pictures/inside/what-if/what-if-types.ts';
import type { FieldKind } from '../fields/field.ts';
import type { RunDifference } from './differences.ts';
import { stillFailing } from './failing-words.ts';
import type { MeasureId, RunMeasure } from './measures.ts';
import { isUnclear, type RunProblem } from './problems.ts';
import type { RolloutLoss } from './rollout-losses.ts';
import { arrow, type ChangeFacts, clauseOf, condition, type Said } from './shared-words.ts';

export interface ResultFacts extends ChangeFacts {
  readonly differences: readonly RunDifference[];
  /** `confirming`: only the other seeds are still to come. `impossible`: the history does not repeat with those. */
  readonly check: 'running' | 'confirming' | 'done' | 'impossible';
  readonly isAssumed: boolean;
  readonly hasRollout: boolean;
  readonly hasDeletion: boolean;
  /** The change keeps every pod from running. Less fails then, but that is no gain. */
  readonly stopsAllPods: boolean;
  /** In the changed run, a pod stopped after the last request. */
  readonly outlastsTraffic: boolean;
  readonly failedWhere: string;
  /** Those of the changed run, the gravest first. */
  readonly problems: readonly RunProblem[];
  /** What an edit leaves open although its run ends healthy, as sentences. */
  readonly questions?: readonly string[];
  readonly rolloutLoss?: RolloutLoss | undefined;
  /** In both runs, counted from their start. */
  readonly firstRestartsUs?: readonly (number | undefined)[];
}

const OF_ROLLOUTS: readonly FieldKind[] = ['strategy', 'maxSurge', 'maxUnavailable', 'partition'];
const OF_DELETIONS: readonly FieldKind[] = ['preStop', 'grace period'];
/** A gain in these says nothing while more pods keep their old template. */
const OF_AN_UPDATE: readonly MeasureId[] = ['failed', 'downtime', 'health', 'restarts', 'kills'];
const ROLLOUT_ADVICE = 'A rolling update with a readiness probe and a short preStop sleep usually prevents that.';
const UNTESTED_END: Said = {
  outcome: 'trade',
  tone: 'plain',
  headline: [{ text: 'Not fully tested' }],
  sentence: ['Your traffic ', { strong: 'ended before the last pod stopped' }, '.'],
  price: 'Later requests could fail. Repeat your command while the traffic keeps running.',
};

export function resultWords(facts: ResultFacts): ComparisonWords {
  const table = facts.differences
    .filter(({ measure, before, after }) => measure.isFailure || [...before, ...after].some((value) => value !== 0))
    .map(({ measure, before, after }) => ({
      name: upperFirst(measure.name),
      before: cellOf(measure, before),
      after: cellOf(measure, after),
    }));
  return { ...said(facts), table };
}

function cellOf(measure: RunMeasure, values: readonly number[]): string {
  const amounts = values.map((value) => measure.amount(value));
  return (new Set(amounts).size === 1 ? amounts.slice(0, 1) : amounts).join(', ');
}

function said(facts: ResultFacts): Said {
  if (facts.check === 'confirming') return unconfirmed(said({ ...facts, check: 'done' }));
  if (facts.check !== 'done') return unchecked(facts);
  if (facts.stopsAllPods) return stopped(facts);
  const effects = facts.differences.filter(({ finding }) => finding === 'gain' || finding === 'loss');
  const failure = effects.find(({ measure }) => measure.isFailure);
  const [problem] = facts.problems;
  const isBrokenByChange =
    failure?.finding === 'loss' && (failure.measure.id === 'health' || problem?.state !== 'failing');
  if (problem?.isUnproven === true) return questioned(facts, problem);
  if (problem !== undefined && isUnclear(problem)) return open(facts, problem);
  if (problem !== undefined && !isBrokenByChange)
    return problem.state === 'failing' ? stillFailing(facts, problem) : open(facts, problem);
  if (failure !== undefined) return failure.finding === 'gain' ? gained(facts, failure) : lost(facts, failure);
  // The picture shows the first pair, so the card must explain a difference there.
  const doubts = facts.differences.filter(({ finding }) => finding === 'chance');
  const doubt = doubts.find((each) => each.measure.isFailure && (effects.length === 0 || differsFirst(each)));
  if (doubt !== undefined) return doubted(facts, doubt);
  if (facts.kind === undefined) return harmless(facts);
  const gain = effects.find(({ finding }) => finding === 'gain');
  if (gain !== undefined) return gained(facts, gain);
  if (effects[0] !== undefined) return lost(facts, effects[0]);
  const visible = doubts.find(differsFirst);
  return visible === undefined ? same(facts) : doubted(facts, visible);
}

/** Nothing is green before the other seeds agree. */
function unconfirmed({ tone, headline, sentence }: Said): Said {
  const words = headline.map((word) => (word.tone === 'good' ? { text: word.text } : word));
  return {
    outcome: 'unchecked',
    tone: tone === 'good' ? 'plain' : tone,
    headline: [...words, { text: '(first run)' }],
    sentence,
    price: 'More runs are checking that this wasn’t just chance.',
  };
}

function unchecked({ check }: ResultFacts): Said {
  const [text, sentence] =
    check === 'running'
      ? [
          'Checking…',
          'The copy keeps running to see whether this lasts. More runs then show whether it was just chance.',
        ]
      : ['Not checked for chance', 'Other seeds gave no result, so a difference may be chance.'];
  return { outcome: 'unchecked', tone: 'plain', headline: [{ text }], sentence: [sentence], price: '' };
}

function stopped(facts: ResultFacts): Said {
  return {
    outcome: 'worse',
    tone: 'bad',
    headline: [{ text: 'No pod runs', tone: 'bad' }],
    sentence: [`${upperFirst(condition(facts))}, `, { strong: 'no pod runs' }, '.'],
    price: facts.problems[0]?.text ?? '',
  };
}

function open(facts: ResultFacts, { text }: Pick<RunProblem, 'text'>): Said {
  return {
    outcome: 'open',
    tone: 'plain',
    headline: [{ text: 'Not fully tested' }],
    sentence: [`${upperFirst(condition(facts))}, the copy `, { strong: 'does not show whether it works' }, '.'],
    price: text,
  };
}

function questioned(facts: ResultFacts, { text }: RunProblem): Said {
  return {
    outcome: 'open',
    tone: 'plain',
    headline: [{ text: 'Open question' }],
    sentence: [
      `${upperFirst(condition(facts))}, `,
      { strong: 'the copy fails' },
      ', but it might work with your real program and cluster.',
    ],
    price: text,
  };
}

/** An edit need not gain anything that a run can show. */
function harmless(facts: ResultFacts): Said {
  const [question] = facts.questions ?? [];
  if (question !== undefined && !facts.isAssumed) return open(facts, { text: question });
  const cleanTone = facts.isAssumed ? 'assumed' : 'good';
  const tone = facts.risk === '' ? cleanTone : 'plain';
  const verdict = facts.isAssumed ? 'is assumed to keep working' : 'stays healthy';
  // The picture shows such a loss in red, and a card with little height has room only for the sentence.
  const { fact = '', advice = '' } = facts.rolloutLoss ?? {};
  return {
    outcome: 'same',
    tone,
    headline: [
      { text: facts.isAssumed ? 'Assumed healthy' : 'Still healthy', tone: tone === 'good' ? tone : undefined },
    ],
    sentence: [`${upperFirst(condition(facts))}, the copy `, { strong: verdict }, `. ${fact}`.trim()],
    price:
      [question, facts.risk, priceOf(facts), advice].filter(Boolean).join(' ') ||
      (fact === '' ? 'Nothing fails that did not fail before.' : 'Nothing else fails.'),
  };
}

function gained(facts: ResultFacts, gain: RunDifference): Said {
  if (gain.measure.id === 'failed' && facts.outlastsTraffic) return UNTESTED_END;
  const losses = facts.differences.filter(({ finding }) => finding === 'loss');
  const skipsUpdate = OF_AN_UPDATE.includes(gain.measure.id) && losses.some(({ measure }) => measure.id === 'outdated');
  const isBetter = gain.measure.isFailure === true && !skipsUpdate && facts.risk === '';
  const [question] = facts.questions ?? [];
  const isSettled = question === undefined || facts.isAssumed;
  const isClean = isBetter && isSettled && leftOver(facts) === '' && !losses.some(({ measure }) => measure.isFailure);
  const cleanTone = facts.isAssumed ? 'assumed' : 'good';
  const tone = isClean ? cleanTone : 'plain';
  const price = [question, facts.risk, priceOf(facts), leftOver(facts), meanwhile(facts)].filter(Boolean).join(' ');
  const headline = arrow(gain, gain.measure.isFailure ? 'bad' : undefined, tone === 'good' ? 'good' : undefined);
  const isHealthAssumed = gain.measure.id === 'health' && facts.isAssumed;
  const clause = isHealthAssumed ? 'it is assumed to work' : (isClean && mechanism(facts, gain)) || clauseOf(gain);
  return {
    outcome: isBetter ? 'better' : 'trade',
    tone,
    headline: isHealthAssumed ? headline.with(-1, { text: `assumed ${headline.at(-1)?.text}` }) : headline,
    sentence: [`${upperFirst(condition(facts))}, `, { strong: clause }, '.'],
    price: price || 'These runs show no price.',
  };
}

function lost(facts: ResultFacts, loss: RunDifference): Said {
  const { isFailure, id } = loss.measure;
  const gain = facts.differences.find(({ finding }) => finding === 'gain');
  const isInRollout = id === 'failed' && facts.kind === undefined && facts.hasRollout && facts.problems.length === 0;
  const other =
    gain === undefined
      ? facts.risk || (isInRollout ? ROLLOUT_ADVICE : untested(facts))
      : `In return, ${clauseOf(gain)}.`;
  return {
    outcome: 'worse',
    tone: isFailure ? 'bad' : 'plain',
    headline: arrow(loss, undefined, isFailure ? 'bad' : undefined),
    sentence: [
      { strong: isFailure ? 'Worse' : 'No gain here' },
      `: ${condition(facts)}, ${clauseOf(loss)}${id === 'failed' && facts.kind === undefined ? ' while it takes effect' : ''}.`,
    ],
    price: id === 'health' ? (facts.problems[0]?.text ?? '') : other,
  };
}

function doubted(facts: ResultFacts, { measure, before, after }: RunDifference): Said {
  const range = (values: readonly number[]): string =>
    [...new Set([Math.min(...values), Math.max(...values)].map((value) => measure.amount(value)))].join(' to ');
  return {
    outcome: 'chance',
    tone: 'plain',
    headline: [{ text: 'No clear difference' }],
    sentence: ['The runs differ, but ', { strong: 'that may be chance' }, '.'],
    price:
      `${upperFirst(measure.name)} with ${before.length} seeds: ${range(before)} before, ${range(after)} after. ${priceOf(facts)}`.trim(),
  };
}

function same(facts: ResultFacts): Said {
  const common = { outcome: 'same', tone: 'plain', headline: [{ text: 'No difference' }] } as const;
  if (facts.edit === 'none')
    return { ...common, sentence: ['With the same value, ', { strong: 'the run repeats exactly' }, '.'], price: '' };
  const sentence = [`${upperFirst(condition(facts))}, these runs show `, { strong: 'no difference' }, '.'];
  return { ...common, sentence, price: [facts.risk, leftOver(facts) || untested(facts)].filter(Boolean).join(' ') };
}

function differsFirst({ measure: { least = 1 }, before: [from = 0], after: [to = 0] }: RunDifference): boolean {
  return Math.abs(to - from) >= least;
}

function mechanism({ kind, edit, hasDeletion }: ResultFacts, { measure }: RunDifference): string {
  if (measure.id !== 'failed' || edit !== 'added') return '';
  if (kind === 'readinessProbe') return 'a pod gets requests only once it answers';
  return kind === 'preStop' && hasDeletion ? 'a pod answers until its traffic has stopped' : '';
}

function priceOf({ differences }: ResultFacts): string {
  const clauses = differences.filter(({ finding }) => finding === 'loss').map(clauseOf);
  return clauses.length === 0 ? '' : `${upperFirst(clauses.slice(0, 2).join(', and '))}.`;
}

/** The requests that a repair cannot save, because it has not yet taken effect. */
function meanwhile({ kind, differences }: ResultFacts): string {
  const failed =
    differences.find(({ measure, finding }) => measure.id === 'failed' && finding !== 'loss')?.after[0] ?? 0;
  return kind === undefined && failed > 0
    ? `Until it has taken effect, ${counted(failed, 'request')} still ${failed === 1 ? 'fails' : 'fail'}.`
    : '';
}

/** What still fails with the change, with any seed. */
function leftOver({ kind, differences, failedWhere }: ResultFacts): string {
  const after = (id: MeasureId): readonly number[] => differences.find(({ measure }) => measure.id === id)?.after ?? [];
  if (after('health').includes(1)) return 'With another seed, the problem remains.';
  // What was broken keeps failing until an edit has taken effect.
  if (kind === undefined) return '';
  const [shown = 0, ...others] = after('failed');
  if (shown > 0) return `Some requests still failed${failedWhere}.`;
  if (others.some((count) => count > 0))
    return `With other seeds, up to ${counted(Math.max(...others), 'request')} failed.`;
  return differences.some(({ measure, finding, after: [count] }) => measure.isFailure && finding === 'gain' && count)
    ? 'It still happens.'
    : '';
}

function untested({ kind, hasRollout, hasDeletion, differences }: ResultFacts): string {
  if (kind === undefined) return '';
  if (OF_ROLLOUTS.includes(kind) && !hasRollout) return 'It matters in a rollout, and this period has none.';
  if (OF_DELETIONS.includes(kind) && !hasDeletion) return 'It matters when a pod is deleted, and none was.';
  return differences.some(({ measure }) => measure.id === 'failed')
    ? 'It may matter in other situations.'
    : 'Not tested with requests.';
}
