// Tests the way into a lesson and back: its workers, the question about the user's own files, and what the user gets
// back.
import { expect, test } from 'vitest';
import { valueAt } from '../../lab-cluster/clients/kubectl/values.ts';
import { configMapText } from '../test/manifests.ts';
import { smallCourse } from '../test/small-course.ts';
import { presses } from '../test/stand-in/lesson-page.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';
import { vscode } from '../vscode.ts';
import { TabInputWebview } from '../test/stand-in/values.ts';

const files = {
  'own.yaml': configMapText('own'),
  'app/kustomization.yaml': 'resources: [next.yaml]\n',
  'app/next.yaml': configMapText('next'),
};

async function startsLesson(user: User): Promise<void> {
  await user.runs('openLesson', 'lessons/paint');
  await presses(user, { type: 'start', id: 'lessons/paint', task: 0 }, 1);
}

test('Apply on an own file or overlay asks in a lesson, and can return to the user’s cluster with its timeline and columns', () =>
  withUser({ files, course: smallCourse }, async (user) => {
    const has = async (name: string) =>
      valueAt(await user.get(`/api/v1/namespaces/default/configmaps/${name}`), ['kind']) === 'ConfigMap';
    const layout = () => vscode.commands.executeCommand('vscode.getEditorLayout');
    user.window.tabs.grid.widthPx = 1018;
    await user.opens('own.yaml');
    await user.runs('applyFile');
    await user.waits(2);
    const [columns, actions] = [await layout(), await user.call('episodes', { limit: 9 })];
    await user.runs('openLesson', '#/');
    expect(await layout(), 'Home is maximised').not.toEqual(columns);
    await startsLesson(user);
    for (const file of ['own.yaml', 'app/next.yaml']) await user.runs('applyFile', user.uri(file));
    expect([await has('own'), await has('next')]).toEqual([false, false]);
    await user.answers('Apply to My Cluster').runs('applyFile', user.uri('app/next.yaml'));
    await user.waits(2);
    expect([await has('own'), await has('next'), user.app.lab.lesson]).toEqual([true, true, undefined]);
    expect((await user.call('episodes', { limit: 9 })).slice(1)).toEqual(actions);
    expect(JSON.stringify(user.app.lab.state)).not.toContain('Before restart');
    expect(await layout()).toEqual(columns);
    await user.reload();
    await user.waits(2);
    expect(await has('next')).toBe(true);
  }));

test('a lesson is read by the worker that runs it, draws its goal elsewhere, and offers Hand in only after a teacher’s link', () =>
  withUser({ course: smallCourse, hasCluster: false }, async (user) => {
    await startsLesson(user);
    const readers = user.threads.filter(({ methods }) => methods.includes('readLesson'));
    expect(readers.map(({ methods }) => methods.includes('startLesson'))).toEqual([true]);
    await presses(user, { type: 'drawGoal' }, 1);
    expect(user.app.course.load().lesson.page).toMatchObject({
      hasClass: undefined,
      state: { current: 0 },
      goal: { cards: expect.any(Array) },
    });
    await user.runs('openLesson', '#/lesson/paint');
    expect(user.app.course.load().lesson.page).toMatchObject({ hasClass: true });
  }));

test('after a reload with the lesson page covered, the terminal returns to its empty group', () =>
  withUser({ course: smallCourse, hasCluster: false }, async (user) => {
    await startsLesson(user);
    // A real reload does not report that the lesson page closes.
    for (const tab of user.window.tabs.all) Object.assign(tab, { onClose: undefined });
    await user.reload(({ tabs }) => {
      for (const label of ['kubelab.lesson', 'other']) {
        const input = new TabInputWebview(label);
        tabs.open(input, {}, (group) => ({ label, input, group, isPreview: false }));
      }
      tabs.commands['workbench.action.newGroupRight']?.();
    });
    await user.waits(2);
    expect(user.window.terminals.open.map(({ tab }) => tab?.group.viewColumn)).toEqual([2]);
  }));
