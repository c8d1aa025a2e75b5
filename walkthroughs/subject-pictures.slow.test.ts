// Tests that the lessons on scheduling, RBAC and storage show the Architecture picture, and that the replay they point
// to draws its subject.
import { expect, test } from 'vitest';
import { flowOf } from '../lab-cluster/cluster/observe/observe-flow.ts';
import { lessonFiles } from '../lab-cluster/cli/lesson-folder.ts';
import { startHeadless } from '../lab-cluster/features/course/lesson-run.ts';
import { lessonOf } from '../lab-cluster/features/hand-in/answered-revision.ts';
import { COURSE_FOLDER } from '../lab-cluster/testing/course/course.ts';

test.each([
  { folder: '05-scheduling', title: 'Predict its node', kind: 'scheduling', at: 'Scheduler' },
  { folder: '05-scheduling', title: 'Ask for more', kind: 'scheduling', at: 'the end' },
  { folder: '19-requests-and-limits', title: 'Set the resources yourself', kind: 'scheduling', at: 'Scheduler' },
  { folder: '21-rbac', title: 'Act as another user', kind: 'access', at: 'API server' },
  { folder: '13-volumes', title: 'Claim a disk', kind: 'storage', at: 'the end' },
  { folder: '13-volumes', title: 'Use the claim', kind: 'storage', at: 'Disk driver' },
  { folder: '55-persistent-volumes', title: 'Bind a claim to it', kind: 'storage', at: 'Volume binder' },
])('after $title, the newest dot opens a replay with the subject $kind at $at', ({ folder, title, kind, at }) => {
  const lesson = lessonOf(lessonFiles(`${COURSE_FOLDER}lessons/${folder}`));
  const index = lesson.tasks.findIndex((task) => task.title === title);
  const run = startHeadless(lesson);
  for (let solved = 0; solved <= index; solved++) expect(run.solve()).toBeUndefined();
  const dot = run.progress.cluster.actions(10).find((action) => action.kind === 'change' || action.kind === 'refused');
  const { steps } = flowOf(run.progress.cluster, dot?.root ?? 0, { hasEnded: true });
  const step = at === 'the end' ? steps.at(-1) : steps.find(({ name }) => name === at);
  expect(lesson.tasks[index]?.picture).toBe('cluster');
  expect(step?.subject?.kind).toBe(kind);
});
