// Tests that the editor names saved work that it cannot read, and keeps it.
import { mkdirSync, renameSync, rmdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { smallTasks } from '../../lab-cluster/testing/exam/small-tasks.ts';
import { globalKeys } from '../home/saved-learner.ts';
import { noRecord, progressData } from '../lessons/saved-progress.ts';
import { smallCourse } from '../test/small-course.ts';
import { withUser } from '../test/stand-in/scenario.ts';

const options = {
  course: { ...smallCourse, 'exam-tasks/paint.yaml': smallTasks.paint },
  hasCluster: false,
  hasFolder: false,
  hasSamples: true,
};

test('an exam task whose file cannot be read does not start anew, and continues once it can', () =>
  withUser(options, async (user) => {
    const open = () => user.does('opens the task', () => user.app.course.load().exams.openTask('paint'));
    await open();
    await user.types('kubectl create configmap mine');
    await user.closesTab('Exam Task');
    const file = user.installation.path('global-storage/exam-practice/task-1.json');
    renameSync(file, `${file}.away`);
    mkdirSync(file);
    user.answers('Try Again');
    await open();
    expect(user.transcript.match(/Your work on exam task 1 could not be read.*Cause/gs)).not.toBeNull();
    expect(user.app.course.load().exams.running).toBeUndefined();
    rmdirSync(file);
    renameSync(`${file}.away`, file);
    await open();
    expect(await user.get('/api/v1/namespaces/default/configmaps/mine')).toMatchObject({ kind: 'ConfigMap' });
  }));

test('a damaged record of progress is named and kept, and hides no other', () =>
  withUser(options, async (user) => {
    const saved = { ...progressData(new Map()), lessons: { good: noRecord, bad: 7 } };
    user.globalState.set(globalKeys.progress, saved);
    const { progress } = user.app.course.load();
    await user.does('passes a lesson', () => progress.note('next', { ...noRecord, isFinished: true }));
    expect(user.transcript).toContain('lessons["bad"] must be a map');
    expect([Object.keys(progress.learner.records), user.globalState.get(`${globalKeys.progress}.damaged`)]).toEqual([
      ['good', 'next'],
      saved,
    ]);
  }));
