// What the view shows of broken links and of assumptions. A drill hides the broken links, because the learner must find them.
import type { AssumptionRow, LoopRow, ProblemRow } from '../../lab-cluster/index.ts';
import type { Answer } from './answer.ts';
import { sentence } from './format.ts';
import type { Picture } from './picture.ts';
import type { ViewData } from './view-data.ts';

type Shown = Pick<ViewData, 'picture' | 'lesson'>;

/** The broken links that have lasted. */
export function brokenLinks({ picture, lesson }: Shown): readonly ProblemRow[] {
  return lesson?.hidesCauses === true ? [] : lastingProblems(picture);
}

export function lastingProblems({ problems = [] }: Picture): readonly ProblemRow[] {
  return problems.filter(({ isNew }) => !isNew);
}

/** The title is between two asterisks. A word joiner keeps those of a user's text, such as a path pattern, from marking anything. */
export function linkText({ title, state, because }: ProblemRow): string {
  return `**${title}** ${`${state}: ${sentence(because)}`.replace(/\*(?=\*)/g, '*\u2060')}`;
}

/** The same for a note of the Application picture, whose sentence begins with a kind and a name. */
export function noteText({ sentence: text }: { readonly sentence: string }): string {
  return text.replace(/\*(?=\*)/g, '*\u2060').replace(/^\S+ \S+/, '**$&**');
}

/** A workload with a broken link is broken, also while its pods are ready. */
export function withBrokenLinks(loops: readonly LoopRow[], links: readonly ProblemRow[]): readonly LoopRow[] {
  if (links.length === 0) return loops;
  const states = new Map(links.map(({ object, state }) => [object, state]));
  return loops.map((loop) => {
    const state = states.get(loop.key);
    return state === undefined || loop.health === 'broken' ? loop : { ...loop, health: 'broken', healthReason: state };
  });
}

/** The assumptions about the user's objects. */
export function ownAssumptions({ assumptions = [] }: Picture): readonly AssumptionRow[] {
  return assumptions.filter(({ object }) => !/^[^/]+\/kube-[^/]*\//.test(object));
}

/** An assumed result is neither good nor bad, so it loses the tick. A failure keeps its look. The explanation says what is assumed. */
export function asAssumed(answer: Answer, subject = 'This'): Answer {
  return answer.tone === 'bad' ? answer : { ...answer, icon: 'assumed', tone: '', text: `${answer.text} ${subject} is only **assumed**.` };
}
