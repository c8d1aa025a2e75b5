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
  return {
    name,
    file: read(`walkthroughs/exam-tasks/${name}.yaml`),
    samples: { 'fence.yaml': read('walkthroughs/samples/fence.yaml') },
  };
}

/** For each task, a 1 or 0 for each goal. */
export function marksIn({ tasks }: Grade): readonly string[] {
  return tasks.map(({ goals }) => goals.map(({ state }) => Number(state === 'reached')).join(''));
}

const STATES = { '+': 'reached', x: 'missed', '?': 'claimed', '.': 'not tried' } as const;

/** `marks`: a word for each task, with the signs of the CLI. */
export function gradeWith(marks: string): Grade {
  const tasks = marks.split(' ').map((signs, run) => {
    const goals = Array.from(signs, (sign, index) => {
      const state = STATES[sign as keyof typeof STATES];
      return { title: `G${index}`, points: 1, earned: Number(sign === '+'), state, found: 'No pod.', actual: '0' };
    });
    return {
      key: String(run + 1),
      title: 'T',
      isOptional: false,
      goals,
      ...(signs !== '.' && { place: { part: 0, run } }),
    };
  });
  const score = { points: marks.split('+').length - 1, maxPoints: marks.replaceAll(' ', '').length };
  return { title: 'Work', kubernetes: ['Kubernetes 1.34'], tasks, ...score, isExact: true, notes: [] };
}
