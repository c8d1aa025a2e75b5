// `rehearse`: the last check of the learner's files has met this requirement. That check runs in a cluster of its own.
import { defineCheck } from '../check.ts';
import { REHEARSE } from '../milestone/requirement.ts';
import type { MilestoneResult } from '../milestone/result-types.ts';

export const rehearse = defineCheck<object>({
  key: REHEARSE,
  // The reader of lessons reads the steps itself, where they are allowed.
  read(reader) {
    reader.value(REHEARSE);
    reader.addProblem(
      REHEARSE,
      'must be a goal of its own, in the last task of a lesson with `project` and `rehearsal`',
    );
    return {};
  },
  test(requirement, { marks }) {
    const text = marks.get(requirement)?.text ?? 'Your files have not been checked yet.';
    return { holds: text === '', text };
  },
});

/** Empty if the goal is met. No goal is, while a requirement of an earlier milestone fails. */
export function whyUnmet({ requirements, isPartial }: MilestoneResult, goal: number): string {
  const own = requirements.find((each) => each.goal === goal);
  if (own?.status === 'failed') return own.text;
  const earlier = requirements.find((each) => each.goal === undefined && each.status === 'failed');
  if (earlier !== undefined)
    return `A requirement of milestone ${earlier.milestone} fails: "${earlier.title.replace(/\.$/, '')}". ${earlier.text}`;
  if (own?.status !== 'met') return 'This was not tried, because another requirement failed first.';
  return isPartial ? 'This works, but it only counts once all your files can be applied.' : '';
}
