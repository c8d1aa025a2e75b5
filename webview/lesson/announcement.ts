// Says in one sentence what changed on the page, for screen readers.
import { type Page, resultText } from './protocol.ts';
import { hasVerdict } from './verdict.ts';
import { checkSummary } from './milestone/check-part.ts';

/** Returns undefined if nothing changed that the learner must hear. */
export function announcement(before: Page | undefined, now: Page): string | undefined {
  if (now.kind === 'starting') return 'The cluster is starting.';
  if (now.kind !== 'running' || before?.kind !== 'running' || before.attempt !== now.attempt) return undefined;
  const { current } = before.state;
  const isOver = ({ state, drill, taskCount }: typeof now): boolean =>
    drill === undefined ? state.current >= taskCount : drill.end !== undefined;
  if (isOver(now) && !isOver(before)) return resultText(now);
  if (now.state.loss !== undefined && before.state.loss === undefined) return now.state.loss.text;
  if (now.notice !== before.notice && now.notice !== '') return now.notice;
  const [check, wasChecking] = [now.milestone?.check, before.milestone?.check.progress !== undefined];
  if (check && wasChecking !== (check.progress !== undefined))
    return wasChecking ? checkSummary(check) : 'The check is running.';
  const task = now.lesson.tasks[current];
  const earlier = before.state.tasks[current];
  const progress = now.state.tasks[current];
  if (task === undefined || earlier === undefined || progress === undefined) return undefined;
  if (progress.answer !== undefined && hasVerdict(task, progress) && !hasVerdict(task, earlier)) {
    const choice = task.question?.choices[progress.answer];
    const end = now.state.current > current ? ` Task ${current + 1} ${progress.status}.` : '';
    return `${choice?.isRight === true ? 'Right.' : 'Not quite.'} ${choice?.why ?? ''}${end}`;
  }
  if (progress.answer !== undefined && earlier.answer === undefined)
    return 'We’ve noted your prediction. Now let’s see what happens.';
  if (now.state.current > current) return `Task ${current + 1} ${progress.status}.`;
  const hint =
    now.drill?.hints[before.drill?.hints.length ?? 0] ??
    (now.unfoldedHint === before.unfoldedHint ? undefined : now.unfoldedHint);
  if (hint !== undefined) return task.hints[hint]?.say;
  const met = task.goals.filter(
    (_, goal) => progress.goals[goal]?.isMet === true && earlier.goals[goal]?.isMet !== true,
  );
  return met.length === 0 ? undefined : `Goal met: ${met.map(({ title }) => title).join('. ')}`;
}
