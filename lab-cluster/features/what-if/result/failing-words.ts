// Says what still fails with a change, and whether the change has only postponed it.
import { upperFirst } from '../../../base/text/phrases.ts';
import { periodText } from '../../../pictures/inside/amounts.ts';
import { growthText } from '../../runner/watch/memory-watch.ts';
import type { RunDifference } from './differences.ts';
import type { RunProblem } from './problems.ts';
import { arrow, type ChangeFacts, condition, type Said } from './shared-words.ts';

interface FailingFacts extends ChangeFacts {
  readonly differences: readonly RunDifference[];
  readonly firstRestartsUs?: readonly (number | undefined)[];
}

/** A failure counts as postponed if it comes this much later. */
const LATER = 1.25;

export function stillFailing(facts: FailingFacts, problem: RunProblem): Said {
  const { text, advice, cause, signs = [] } = problem;
  const growth = signs.find((sign) => sign.type === 'memory-grows');
  const noun = cause === 'out-of-memory' || growth !== undefined ? 'kill' : 'restart';
  const [beforeUs, afterUs] = facts.firstRestartsUs ?? [];
  const isPostponed = signs.length > 0 && beforeUs !== undefined && (afterUs ?? Infinity) > beforeUs * LATER;
  const later = afterUs === undefined ? 'not yet' : periodText(afterUs);
  const first = {
    title: `First ${noun}`,
    text: `after ${periodText(beforeUs ?? 0)} → ${afterUs === undefined ? '' : 'after '}`,
    marked: later,
  };
  const reason =
    growth === undefined ? { title: 'Cause', text } : { title: 'Use', text: `grows by ${growthText(growth)}` };
  const next = advice === '' || growth !== undefined ? [] : [{ title: 'Next', text: advice }];
  return {
    outcome: 'failing',
    tone: 'bad',
    headline: headlineOf(facts.differences),
    sentence: sentenceOf(facts, growth?.container, isPostponed ? noun : undefined),
    price: text,
    evidence: isPostponed ? [first, reason] : [reason, ...next],
  };
}

function sentenceOf(facts: ChangeFacts, growing: string | undefined, postponed: string | undefined): Said['sentence'] {
  if (growing !== undefined && facts.raisesMemoryLimit === true)
    return ['More memory ', { strong: 'only delays the kill' }, `: ${growing} keeps growing.`];
  const start = `${upperFirst(condition(facts))}, `;
  if (growing !== undefined) return [start, { strong: `${growing} keeps growing` }, '.'];
  return [start, { strong: postponed === undefined ? 'it still fails' : `the ${postponed} only comes later` }, '.'];
}

function headlineOf(differences: readonly RunDifference[]): Said['headline'] {
  const gains = differences.filter(({ finding }) => finding === 'gain');
  const ends = gains.find(({ measure }) => measure.id === 'memoryKills' || measure.id === 'restarts');
  if (ends !== undefined) {
    const [before, after] = [ends.before, ends.after].map(([count = 0]) => ends.measure.lead?.(count));
    return [{ text: `${before}` }, { text: '→' }, { text: `${after}, still failing`, tone: 'bad' }];
  }
  const gain = gains.find(({ measure }) => measure.lead !== undefined);
  if (gain === undefined) return [{ text: 'Still failing', tone: 'bad' }];
  const parts = arrow(gain);
  return parts.with(-1, { text: `${parts.at(-1)?.text}, still failing`, tone: 'bad' });
}
