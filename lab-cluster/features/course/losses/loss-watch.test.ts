// Tests how long a learner may take to create a deleted object again.
import { expect, test } from 'vitest';
import { lessonFrom } from '../../../testing/course/lesson-from.ts';
import { startHeadless } from '../lesson-run.ts';
import { LossWatch } from './loss-watch.ts';

test('waits longer if the solution deletes the object too, or the learner has saved it', () => {
  const tasks = [{ goals: [{ title: 'G', object: 'cm/new' }], solution: 'kubectl delete cm planned' }];
  const run = startHeadless(
    lessonFrom({
      cluster: { workers: 1 },
      start: 'for n in plain planned saved; do kubectl create cm $n; done',
      tasks,
    }),
  );
  const watch = new LossWatch(run.progress);
  const isInDoubtAfter = (script: string): boolean => {
    run.type(`${script}; sleep 5`, () => watch.observe());
    return watch.isInDoubt;
  };
  const scripts = [
    'kubectl delete cm plain',
    'kubectl create cm plain; kubectl delete cm planned',
    'kubectl create cm planned; kubectl get cm saved -o yaml > saved.yaml; kubectl delete cm saved',
    'sleep 90',
  ];
  expect(scripts.map(isInDoubtAfter)).toEqual([true, false, false, true]);
});
