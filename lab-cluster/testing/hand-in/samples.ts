// The hand-ins of format 1 that every release must grade, and the small course that they answer.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Grade } from '../../features/hand-in/class/class-types.ts';

export const SAMPLE_ROOT = fileURLToPath(new URL('testdata/', import.meta.url));

const read = (path: string): string => readFileSync(SAMPLE_ROOT + path, 'utf8');

export function sampleHandIn(kind: 'lesson' | 'drill' | 'task' | 'exam'): string {
  return read(`hand-ins/${kind}.kubelab-hand-in`);
}

export function sampleLesson(path: 'lessons/labels' | 'drills/stopped') {
  return { 'lesson.yaml': read(`walkthroughs/${path}/lesson.yaml`) };
}

export function sampleTask(name: string) {
  return { name, file: read(`walkthroughs/exam-tasks/${name}.yaml`), samples: { 'fence.yaml': read('walkthroughs/samples/fence.yaml') } };
}

/** For each task, a 1 or 0 for each goal. */
export function marksIn({ tasks }: Grade): readonly string[] {
  return tasks.map(({ goals }) => goals.map(({ state }) => Number(state === 'reached')).join(''));
}
