// Tests the notice about a deleted object in the course's own lessons, and across a reload.
import { expect, test } from 'vitest';
import { createCluster } from '../../../cluster/create-cluster.ts';
import { courseLesson } from '../../../testing/course/course.ts';
import { type LessonCluster, reloaded, startedAt } from '../../hand-in/lesson-clusters.ts';
import { LessonRun } from '../lesson-run.ts';
import { type Loss, LossWatch } from './loss-watch.ts';

const start = (name: string): LessonCluster => startedAt(courseLesson(name), { type: 'start', task: 0 }, {});

function lossAfter({ progress, options }: LessonCluster, script: string): Loss | undefined {
  const watch = new LossWatch(progress);
  new LessonRun(progress, progress.lesson.files).type(script, () => watch.observe());
  if (watch.isInDoubt)
    watch.search(
      () => createCluster(options),
      () => false,
    );
  return watch.loss;
}

function reload(before: LessonCluster): LessonCluster {
  const { deletions = [] } = before.progress.save();
  const after = reloaded(before, {});
  after.progress.deletions = () => deletions;
  return after;
}

test('names CoreDNS while its pods still answer, and again after a reload', () => {
  const lesson = start('lessons/07-dns');
  const text = 'The Deployment coredns was deleted, and this task needs it or a replacement.';
  expect(lossAfter(lesson, 'kubectl delete deploy coredns -n kube-system; sleep 3')).toEqual({
    text,
    at: expect.any(Number),
  });
  expect(lossAfter(reload(lesson), 'true')).toEqual({ text, at: undefined });
});

test('only suspects an object if the reload came before the trials', () => {
  const lesson = start('lessons/07-dns');
  expect(lossAfter(lesson, 'kubectl delete service web')).toBeUndefined();
  expect(lossAfter(reload(lesson), 'true')?.text).toBe(
    'The Service web was deleted, and this task may need it or a replacement.',
  );
});

test('stays quiet about a claim that the repair replaces, and offers Undo for a deletion after a reload', () => {
  const drill = start('drills/18-wiki-waits-for-disk');
  expect(lossAfter(drill, 'kubectl delete pvc wiki; sleep 95')).toBeUndefined();
  const text = 'The Deployment wiki was deleted, and this task needs it or a replacement.';
  expect(lossAfter(reload(drill), 'kubectl delete deploy wiki; sleep 4')).toEqual({ text, at: expect.any(Number) });
});
