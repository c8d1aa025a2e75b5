// The file that carries progress, attempts and the chosen path to another computer. Earlier releases read the progress in it.
import { valueAt } from '../../lab-cluster/clients/kubectl/values.ts';
import type { Attempt } from '../../lab-cluster/features/paths/course-types.ts';
import { attemptProblem } from '../../lab-cluster/features/paths/saved-attempt.ts';
import { parsedJson, progressData, type Records, readProgress } from '../lessons/saved-progress.ts';
import { type AttemptDetails, type DetailedAttempt, isDetails } from './attempt-store.ts';

export interface ProgressFile {
  readonly records: Records;
  readonly path: string | undefined;
  readonly attempts: readonly DetailedAttempt[];
}

export function progressFileText({ records, path, attempts }: ProgressFile): string {
  const listed = attempts.map(({ attempt, details }) => ({ ...attempt, details }));
  return `${JSON.stringify({ ...progressData(records), path, attempts: listed }, undefined, 2)}\n`;
}

/** Returns the content, or what is wrong with it. */
export function readProgressFile(text: string): ProgressFile | string {
  const data = parsedJson(text);
  const records = readProgress(data);
  if (typeof records === 'string') return records;
  const [path, listed = []] = [valueAt(data, ['path']), valueAt(data, ['attempts'])];
  if (path !== undefined && (typeof path !== 'string' || path.length > 255)) return '"path" must be the name of a path';
  if (!Array.isArray(listed)) return '"attempts" must be a list';
  const attempts: DetailedAttempt[] = [];
  for (const [index, each] of listed.entries()) {
    const problem = attemptProblem(each);
    if (problem !== undefined) return `attempts[${index}]${problem}`;
    const { details, ...attempt } = each as Attempt & { readonly details?: AttemptDetails };
    if (details !== undefined && !isDetails(details)) return `attempts[${index}].details is damaged`;
    attempts.push({ attempt, details });
  }
  return { records, path, attempts };
}
