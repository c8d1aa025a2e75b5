// Draws the mock exam that a seed gives, so that a test knows its tasks and their solutions.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import { createSitting } from '../../../lab-cluster/features/exam/exam-run.ts';
import { drawExam, type ExamName, type Sitting, type TaskEntry } from '../../../lab-cluster/index.ts';

const FOLDER = path.join('walkthroughs', 'exam-tasks');

/** The indexes of all tasks. A solution that waits takes real time, and comes last. */
export function quickestTasks({ tasks }: Sitting): readonly number[] {
  const waits = (index: number): number =>
    tasks[index]?.solution.match(/sleep|wait|rollout|ssh|until|exec|--rm|logs|delete/g)?.length ?? 0;
  return [...tasks.keys()].sort((a, b) => waits(a) - waits(b));
}

export function drawnSitting(exam: ExamName, seed: number): Sitting {
  const files = new Map(
    readdirSync(FOLDER).map((name) => [path.basename(name, '.yaml'), readFileSync(path.join(FOLDER, name), 'utf8')]),
  );
  const entries = [...files].map(([name, file]) => ({ minutes: 6, ...(parse(file) as object), name }) as TaskEntry);
  return createSitting(
    { exam, seed, tasks: drawExam(exam, entries, seed).map(({ name }) => ({ name, file: files.get(name) ?? '' })) },
    0,
  );
}
