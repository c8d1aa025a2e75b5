// Decides how much the live goals of a lesson or drill tell the learner.
import { LOST_TEXT } from '../checks/time.ts';
import type { GoalState, LessonState } from '../lesson-state.ts';
import type { Progress } from '../progress.ts';
import { withCause } from './cause.ts';

/** Each test makes new goals, and the state is read more often than that. */
const explained = new WeakMap<GoalState, GoalState>();

export function shownState(progress: Progress): LessonState {
  const state = progress.state();
  const shown = (goal: GoalState, task: number): GoalState => {
    if (progress.lesson.kind === 'drill') return concealed(goal);
    if (task !== state.current || progress.hasOpenQuestion) return goal;
    if (!explained.has(goal)) explained.set(goal, withCause(goal, progress.cluster));
    return explained.get(goal) ?? goal;
  };
  return {
    ...state,
    tasks: state.tasks.map((task, index) => ({ ...task, goals: task.goals.map((goal) => shown(goal, index)) })),
  };
}

/** In a drill, both sides of a miss would give the fault away. */
function concealed(goal: GoalState): GoalState {
  const { isMet, isLost, isDoubted } = goal;
  return isDoubted ? goal : { isMet, found: isLost ? LOST_TEXT : '', isLost };
}
