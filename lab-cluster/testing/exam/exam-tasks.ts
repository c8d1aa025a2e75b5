// Finds the exam tasks that come with the extension, and checks one of them.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { type CheckOptions, checkTask } from '../../features/exam/tasks/check-task.ts';
import { readTask } from '../../features/exam/tasks/read-task.ts';
import type { Samples } from '../../features/exam/tasks/task-start.ts';

/** The text of each task's file, by the name of the task. `course`: the folder `walkthroughs`. */
export function taskFilesIn(course: string): Readonly<Record<string, string>> {
  const folder = path.join(course, 'exam-tasks');
  const names = readdirSync(folder).filter((name) => name.endsWith('.yaml'));
  return Object.fromEntries(
    names.sort().map((name) => [path.basename(name, '.yaml'), readFileSync(path.join(folder, name), 'utf8')]),
  );
}

export function samplesIn(course: string): Samples {
  const folder = path.join(course, 'samples');
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.yaml'));
  return Object.fromEntries(
    names.map((name) => [name.replaceAll(path.sep, '/'), readFileSync(path.join(folder, name), 'utf8')]),
  );
}

export function problemsOfTask(name: string, text: string, seed: number, options?: CheckOptions): readonly string[] {
  const read = readTask(name, text, seed);
  return 'problems' in read ? read.problems : checkTask(read.task, options);
}
