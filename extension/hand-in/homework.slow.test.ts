// Tests homework in the editor, from the page Hand in to the class page and a learner's cluster.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { linkOf } from '../activity/activity.ts';
import { smallTasks } from '../../lab-cluster/testing/exam/small-tasks.ts';
import { marksIn } from '../../lab-cluster/testing/hand-in/samples.ts';
import type { HomeState } from '../../webview/home/protocol.ts';
import { smallCourse } from '../test/small-course.ts';
import { handsIn, opens, sends } from '../test/stand-in/homework.ts';
import { presses } from '../test/stand-in/lesson-page.ts';
import { withUser } from '../test/stand-in/scenario.ts';

const options = {
  course: { ...smallCourse, 'exam-tasks/paint.yaml': smallTasks.paint },
  hasCluster: false,
  hasSamples: true,
};
const paint = (colour: string): string => `kubectl patch configmap paint -p '{"data":{"colour":"${colour}"}}'`;

test('a task counts that was done before a reset, and the teacher opens a copy of the cluster', () =>
  withUser(options, async (user) => {
    await opens(user, '#/lesson/paint');
    await user.types(paint('blue'));
    await user.waits(1);
    await presses(user, { type: 'start', id: 'lessons/paint', task: 0 }, 1);
    await presses(user, { type: 'skip' }, 1);
    await user.types(paint('grey'));
    await user.reload();
    await user.waits(1);
    const { score, grade, problem } = await handsIn(user, 'lesson/paint');
    expect([problem, score, grade && marksIn(grade), grade?.notes]).toEqual([
      undefined,
      '1 of 3 goals.',
      ['1', '0', '0'],
      [],
    ]);
    await sends(user.answers(user.uri('marks.csv').fsPath), { type: 'teach', action: 'saveCsv', step: 'lesson/paint' });
    expect(user.read('marks.csv')).toContain('"Learner 1","work","Paint",1,3,0,,1,0,\r\n');
    await sends(user, { type: 'teach', action: 'openCluster', row: 0 });
    await user.waits(1);
    expect([linkOf(user.app.activities.current)?.isCopy, user.app.lab.state?.isIsolated]).toEqual([true, true]);
    await user.does('looks at the copy', async () => {
      const { body } = await user.app.lab.call('api', {
        method: 'GET',
        path: '/api/v1/namespaces/default/configmaps/paint',
      });
      expect(body).toMatchObject({ data: { colour: 'grey' } });
    });
  }));

test('the teacher sees a solution that was opened before a reset', () =>
  withUser(options, async (user) => {
    await opens(user, '#/lesson/paint');
    await presses(user, { type: 'opened' });
    await presses(user, { type: 'start', id: 'lessons/paint', task: 0 }, 1);
    await user.types(paint('blue'));
    expect((await handsIn(user, 'lesson/paint')).grade).toMatchObject({
      points: 1,
      notes: ['Opened the solution of task 1.'],
    });
    await opens(user, '#/task/paint');
    await sends(user, { type: 'opened' }, 'kubelab.exam');
    await user.does('starts again', () => user.app.course.load().exams.practise('paint', 2));
    await sends(user, { type: 'check' }, 'kubelab.exam');
    const attempt = user.app.course.load().progress.attempts.all.at(-1);
    expect([attempt?.seed, (await handsIn(user, attempt?.id ?? '')).grade?.notes]).toEqual([
      2,
      ['Opened the solution.'],
    ]);
  }));

test.each([
  ['solves for the learner', 3, []],
  ['offers, once it is opened', 2, [{ type: 'opened' }]],
] as const)('the teacher sees the solution of an unfinished task that Show me %s', (_, task, actions) =>
  withUser(options, async (user) => {
    await opens(user, '#/lesson/paint');
    await user.types(paint('blue'));
    await user.waits(1);
    await opens(user, `#/example/lesson/paint/${task}`);
    for (const action of actions) await presses(user, action);
    await opens(user, '#/lesson/paint');
    await user.types(paint('green'));
    await user.waits(1);
    expect((await handsIn(user, 'lesson/paint')).grade).toMatchObject({
      points: 2,
      notes: ['Opened the solution of task 2.'],
    });
  }),
);

test('the example class says how many rows will come, until the table is cleared', () =>
  withUser(options, async (user) => {
    await opens(user, '#/teach');
    await sends(user, { type: 'teach', action: 'example' });
    const received = () => user.window.panels.find('kubelab.home')?.received as readonly Partial<HomeState>[];
    const shown = () => expect.poll(() => received().findLast(({ teach }) => teach)?.teach);
    await shown().toMatchObject({ expectedRows: 8 });
    await sends(user, { type: 'teach', action: 'clear' });
    await shown().toEqual({ rows: [] });
  }));

test('the teacher sees the solutions that a jump has shown, but not those of tasks that were done before', () =>
  withUser(options, async (user) => {
    await opens(user, '#/lesson/paint');
    await user.types(paint('blue'));
    await user.waits(1);
    for (const task of [2, 0]) await presses(user, { type: 'start', id: 'lessons/paint', task }, 1);
    for (const colour of ['blue', 'green']) await user.types(paint(colour));
    await user.waits(1);
    expect((await handsIn(user, 'lesson/paint')).grade).toMatchObject({
      points: 2,
      notes: ['Opened the solution of task 2.'],
    });
  }));

test('the teacher sees that the review of an earlier mock exam has shown a solution', () =>
  withUser(options, async (user) => {
    const sit = async (): Promise<string> => {
      await user.runs('startExam', 'CKA', 42);
      await sends(user, { type: 'start', exam: 'CKA', seed: 42 }, 'kubelab.exam');
      await user.answers('End Exam').runs('endExam');
      await user.waits(1);
      return user.app.course.load().progress.attempts.all.at(-1)?.id ?? '';
    };
    const first = await sit();
    await opens(user, `#/review/${first}/1`);
    const second = await sit();
    const notesOf = async (attempt: string) => (await handsIn(user, attempt)).grade?.notes;
    expect(await notesOf(first)).toEqual([]);
    expect(await notesOf(second)).toContain('Opened the solution of task 1.');
  }));

test('an exam task, and a drill whose cluster has ended, get the points that the learner saw', () =>
  withUser(options, async (user) => {
    await opens(user, '#/drill/repair');
    await presses(user, { type: 'buyHint' });
    await user.types(paint('blue'));
    await presses(user, { type: 'giveUp' }, 1);
    await opens(user, '#/task/paint');
    await user.types('kubectl create configmap wall --from-literal=colour=red');
    await sends(user, { type: 'check' }, 'kubelab.exam');
    const attempt = user.app.course.load().progress.attempts.all.at(-1)?.id ?? '';
    expect(await handsIn(user, attempt)).toMatchObject({
      score: '2 of 2 points, at your last check.',
      grade: { points: 2, notes: [] },
    });
    expect(await handsIn(user, 'drill/repair')).toMatchObject({
      score: '2 of 5 points.',
      hints: 1,
      grade: { points: 2, notes: [] },
    });
  }));

test('the review of a drill opens a copy with the files of that attempt', () =>
  withUser(options, async (user) => {
    await opens(user, '#/drill/repair');
    await user.types('echo mine > notes.txt');
    await presses(user, { type: 'giveUp' }, 1);
    await user.types('echo later > notes.txt');
    await opens(user, `#/review/${user.app.course.load().progress.attempts.all.at(-1)?.id}`);
    await sends(user, { type: 'review', action: 'cluster' });
    await user.waits(1);
    expect(readFileSync(`${user.app.activities.linkFolder}/notes.txt`, 'utf8')).toBe('mine\n');
  }));
