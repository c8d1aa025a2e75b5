// A small course, and what a learner does in it, for the tests of exported progress and its backup.
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { smallTasks } from '../../../lab-cluster/testing/exam/small-tasks.ts';
import { smallCourse } from '../small-course.ts';
import { smallProject } from '../small-project.ts';
import { opens } from './homework.ts';
import { presses } from './lesson-page.ts';
import type { User } from './user.ts';

const course = { ...smallCourse, ...smallProject, 'exam-tasks/paint.yaml': smallTasks.paint };
export const options = { course, hasCluster: false, hasSamples: true };
export const FULL_MARKS = { score: '3 of 3 goals.', grade: { points: 3, maxPoints: 3, notes: [] } };

/** Each colour finishes a task of the lesson Paint. */
export async function paints(user: User, ...colours: readonly ('blue' | 'green' | 'black')[]): Promise<void> {
  for (const colour of colours) {
    if (colour === 'black') await presses(user, { type: 'answer', choice: 0 }, 1);
    await user.types(`kubectl patch configmap paint -p '{"data":{"colour":"${colour}"}}'`);
    await user.waits(1);
  }
}

export async function doesLesson(user: User, ...colours: readonly ('blue' | 'green' | 'black')[]): Promise<void> {
  await opens(user, '#/lesson/paint');
  await paints(user, ...colours);
}

export function storedFilesOf(user: User): readonly string[] {
  const folder = user.installation.path('global-storage');
  return readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => path.join(folder, name));
}

export function workFilesOf(user: User): readonly string[] {
  return storedFilesOf(user).filter((file) => path.basename(path.dirname(file)) === 'work');
}

export function backupsOf(user: User): readonly string[] {
  const folder = user.installation.path('projects');
  const names = readdirSync(folder).filter((name) => name.startsWith('progress-'));
  return names.map((name) => readFileSync(path.join(folder, name), 'utf8'));
}

export function reinstalls(user: User): Promise<void> {
  return user.reload(() => {
    for (const name of ['global-storage', 'workspace-storage'])
      rmSync(user.installation.path(name), { recursive: true, force: true });
    user.globalState.clear();
    user.workspaceState.clear();
  });
}
