// What the view shows of problems and of assumptions.
import type { AssumptionRow, ProblemRow } from '../../lab-cluster/index.ts';
import { countedProblems } from '../../lab-cluster/pictures/counted-problems.ts';
import type { Caption } from './caption.ts';
import { sentence } from './format.ts';
import type { Picture } from './picture.ts';

/** The problems that have lasted, one for each cause. */
export function lastingProblems({ problems = [] }: Picture): readonly ProblemRow[] {
  return countedProblems(problems);
}

/** A word joiner keeps the asterisks of a user's text, such as a path pattern, from marking anything. */
export function withoutMarks(text: string): string {
  return text.replace(/\*(?=\*)/g, '*\u2060');
}

/** The title is between two asterisks. */
export function problemText({ title, state, because }: ProblemRow): string {
  return `**${title}** ${withoutMarks(`${state}: ${sentence(because)}`)}`;
}

/** The same for a note of the Application picture, whose sentence begins with a kind and a name. */
export function noteText({ sentence: text }: { readonly sentence: string }): string {
  return withoutMarks(text).replace(/^\S+ \S+/, '**$&**');
}

/** The assumptions about the user's objects. */
export function ownAssumptions({ assumptions = [] }: Picture): readonly AssumptionRow[] {
  return assumptions.filter(({ object }) => !/^[^/]+\/kube-[^/]*\//.test(object));
}

/**
 * An assumed result is neither good nor bad, so it loses the tick. A failure keeps its look. The explanation says what
 * is assumed.
 */
export function asAssumed(caption: Caption, subject = 'That it works'): Caption {
  return caption.tone === 'bad'
    ? caption
    : { ...caption, icon: 'assumed', tone: '', text: `${caption.text} ${subject} is only **assumed**.` };
}
