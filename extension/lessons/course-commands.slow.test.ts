// Tests the questions before a cluster is lost, the command for hints, and files that open during a lesson.
import { expect, test } from 'vitest';
import { configMapText } from '../test/manifests.ts';
import { paintLesson, smallCourse } from '../test/small-course.ts';
import { presses } from '../test/stand-in/lesson-page.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';

const withHint = paintLesson.replace('analogy:', 'hints: [{ say: Edit the file. }]\n    analogy:');
const options = {
  files: { 'own.yaml': configMapText('own') },
  course: { ...smallCourse, 'lessons/paint/lesson.yaml': withHint },
  hasCluster: false,
};
const ownPath = '/api/v1/namespaces/default/configmaps/own';

async function starts(user: User, id: string): Promise<void> {
  await user.runs('openLesson', id);
  await presses(user, { type: 'start', id, task: 0 }, 1);
}

test('asks before leaving a lesson whose cluster has the user’s objects and could not be saved', () =>
  withUser(options, async (user) => {
    await starts(user, 'lessons/brush');
    await user.answers('Apply Here').runs('applyFile', user.uri('own.yaml'));
    await user.does('fills the disk', () =>
      user.thread('The cluster').emit('message', { event: 'saving', works: false, text: 'the disk is full' }),
    );
    await user.clicks('Continue Without Saving');
    await presses(user, { type: 'leave' });
    expect(user.transcript).toContain('dialog: Stop the cluster of the lesson?');
    expect(await user.get(ownPath)).toMatchObject({ kind: 'ConfigMap' });
    await presses(user.answers('Stop Cluster'), { type: 'leave' }, 1);
    expect(user.app.course.load().lesson.runningKind).toBeUndefined();
  }));

test('asks before a recording replaces a waiting cluster that has the user’s objects', () =>
  withUser(options, async (user) => {
    await starts(user, 'lessons/brush');
    await user.answers('Apply Here').runs('applyFile', user.uri('own.yaml'));
    await presses(user, { type: 'leave' });
    await user.answers('Mine', 'First').runs('recordLesson');
    expect(user.transcript.match(/dialog: .*\?/g)?.slice(1)).toEqual([
      'dialog: Replace the cluster of your last lesson?',
    ]);
    expect(user.app.activities.current.kind).toBe('own');
    expect(user.app.activities.waiting).toHaveLength(1);
    await user.answers('Mine', 'First', 'Replace Cluster').runs('recordLesson');
    expect(user.app.activities.current.kind).toBe('recording');
    expect(await user.get(ownPath)).toMatchObject({ reason: 'NotFound' });
  }));

test('asks before a preset replaces a saved cluster that is stopped', () =>
  withUser(options, async (user) => {
    await user.runs('applyFile', user.uri('own.yaml'));
    await user.runs('stop');
    await user.answers('managed').runs('startPreset');
    expect(user.transcript).toContain('dialog: Replace your saved cluster?');
    await user.runs('start');
    expect(await user.get(ownPath)).toMatchObject({ kind: 'ConfigMap' });
    await user.answers('managed', 'Replace Cluster').runs('startPreset');
    expect(await user.get(ownPath)).toMatchObject({ reason: 'NotFound' });
  }));

test('Show a Hint returns to the current task of a lesson, and buys the hints of a drill', () =>
  withUser(options, async (user) => {
    await starts(user, 'lessons/paint');
    const course = user.app.course.load();
    await presses(user, { type: 'showTask', task: 1 });
    await user.answers('Show a Hint').runs('lessonsPicker');
    expect(course.lesson.page).toMatchObject({ shown: 0, hintRequests: 1, notice: '' });
    await starts(user, 'drills/repair');
    for (let count = 0; count < 3; count++) await user.runs('showHint');
    expect(course.lesson.page).toMatchObject({ drill: { hints: [0, 1] }, notice: 'That was the last hint for now.' });
  }));

test('a file that opens over the terminal moves to the files, and a notice ends with its task', () =>
  withUser(options, async (user) => {
    await starts(user, 'lessons/brush');
    await user.opens('own.yaml', 3);
    const tabs = user.window.tabs.all.map(({ label, group }) => `${group.viewColumn} ${label}`);
    expect(tabs.sort()).toEqual(['1 Lesson', '2 own.yaml', '3 Cluster view', '4 Kubelab']);
    await user.runs('undoInLesson');
    await user.types('kubectl create configmap brush');
    await user.waits(2);
    expect(user.app.course.load().lesson.page).toMatchObject({ shown: 1, notice: '' });
  }));
