// Lists all requirements that count in a milestone.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { Lesson } from '../lesson.ts';
import { REHEARSE, type Requirement } from './requirement.ts';
import type { RequirementResult } from './result-types.ts';

export type Stated = Requirement & Pick<RequirementResult, 'title' | 'goal' | 'milestone'>;

/** A requirement that a later milestone states again runs only there. */
export function requirementsOf({ project, tasks }: Lesson): readonly Stated[] {
  const own = (tasks.at(-1)?.goals ?? []).flatMap(({ title, check }, goal) =>
    check.key === REHEARSE ? [{ ...(check.fields as Requirement), title, goal, milestone: project?.number ?? 1 }] : [],
  );
  const earlier = project?.before === undefined ? [] : requirementsOf(project.before);
  const lasting = earlier.filter(({ steps }) => !own.some((each) => deepEqual(each.steps, steps)));
  return [...lasting.map((each) => ({ ...each, goal: undefined, figures: undefined })), ...own];
}

export function untriedRequirements(lesson: Lesson): readonly RequirementResult[] {
  return requirementsOf(lesson).map(({ title, goal, milestone }) => ({
    title,
    goal,
    milestone,
    status: 'untried',
    text: '',
  }));
}
