// Tests that the lesson Ingress keeps the work of learners who use ingress-nginx, which it taught up to release 0.28.0.
import { expect, test } from 'vitest';
import { lessonFiles } from '../lab-cluster/cli/lesson-folder.ts';
import { startHeadless } from '../lab-cluster/features/course/lesson-run.ts';
import { lessonOf } from '../lab-cluster/features/hand-in/answered-revision.ts';
import { gradeHandIn } from '../lab-cluster/features/hand-in/grade-hand-in.ts';
import { COURSE_FOLDER } from '../lab-cluster/testing/course/course.ts';
import { Learner } from '../lab-cluster/testing/hand-in/learner.ts';
import { marksIn } from '../lab-cluster/testing/hand-in/samples.ts';

const folder = lessonFiles(`${COURSE_FOLDER}lessons/11-ingress`);
const oldFolder = {
  ...lessonFiles(`${COURSE_FOLDER}lessons/11-ingress/earlier/0.28.0`),
  'lesson.yaml': folder['earlier/0.28.0.yaml'] ?? '',
};

test('the present goals accept the solutions with ingress-nginx', () => {
  const [lesson, old] = [lessonOf(folder), lessonOf(oldFolder)];
  const tasks = lesson.tasks.map((task, index) => ({ ...task, solution: old.tasks[index]?.solution ?? '' }));
  const run = startHeadless({ ...lesson, tasks }, old.files);
  for (const { title } of tasks) expect(run.solve(), title).toBeUndefined();
  expect(run.progress.current).toBe(tasks.length);
});

test('a lesson that began with ingress-nginx keeps its marks after the update, and can still skip a task', async () => {
  const learner = new Learner('Learner 1', oldFolder);
  await learner.start();
  await learner.lab.ask('answerQuestion', { choice: 0 });
  await learner.type('kubectl apply -f ingress.yaml; kubectl get ingress');
  await learner.reload(folder);
  await learner.skip();
  await learner.lab.ask('answerQuestion', { choice: 1 });
  await learner.type("curl -sS -H 'Host: shop.example' 198.51.100.1");
  const grade = gradeHandIn(await learner.handIn('lesson/ingress'), [{ folder }]);
  expect(learner.seen.slice(0, 3)).toEqual(['11', '0', '1']);
  expect(marksIn(grade).slice(0, 3)).toEqual(['11', '0', '1']);
});
