// Tests that a running lesson keeps the learner's work, and explains what it cannot do.
import { expect, test } from 'vitest';
import { smallCourse } from '../test/small-course.ts';
import { presses } from '../test/stand-in/lesson-page.ts';
import { hides } from '../test/stand-in/secrets.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';
import { noRecord, progressData } from './saved-progress.ts';

const id = 'lessons/paint';
const pageOf = (user: User) => user.app.course.load().lesson.page;

function inLesson(task: number, act: (user: User) => Promise<void>): Promise<void> {
  return withUser({ course: smallCourse, hasCluster: false }, async (user) => {
    await user.runs('openLesson', id);
    await presses(user, { type: 'start', id, task }, 1);
    await act(user);
  });
}

test('the copy of a removed file opens after a second reset and a reload', () =>
  inLesson(0, async (user) => {
    await user.types('echo keep > mine.yaml');
    await user.runs('resetLesson');
    await user.runs('resetLesson');
    await user.reload();
    await user.runs('openLesson');
    expect(pageOf(user)).toMatchObject({ replaced: [], copies: ['mine.yaml'] });
    await presses(user, { type: 'openReplaced', file: 'mine.yaml' });
    expect(user.editor.document.getText()).toBe('keep\n');
  }));

test.each([
  [0, 1],
  [2, 2],
])('if another window saves task %i, a lesson that is left at task 1 continues at task %i', (saved, task) =>
  inLesson(1, async (user) => {
    user.globalState.set('kubelab.course.progress.v1', progressData(new Map([[id, { ...noRecord, task: saved }]])));
    await user.runs('stop');
    expect(pageOf(user)).toMatchObject({ kind: 'reading', record: { task } });
  }),
);

test('says that a removed file is gone until it is back, and continues without it after a reload', () =>
  inLesson(0, async (user) => {
    await user.types('mv paint.yaml away.yaml');
    await user.reload();
    await user.runs('openLesson');
    for (const type of ['openFile', 'applyFile'] as const) {
      await presses(user, { type, file: 'paint.yaml' });
      expect(pageOf(user)).toMatchObject({
        notice: expect.stringMatching(/^The file paint.yaml is gone.*Reset lesson/),
      });
    }
    await presses(user, { type: 'run', script: 'sleep 2; mv away.yaml paint.yaml' });
    await presses(user, { type: 'openFile', file: 'paint.yaml' });
    expect(pageOf(user)).not.toMatchObject({ notice: '' });
    await user.waits(5);
    expect(pageOf(user)).toMatchObject({ notice: '' });
  }));

test("an open question hides the underlines in the lesson's file", () =>
  inLesson(0, async (user) => {
    await presses(user, { type: 'openFile', file: 'paint.yaml' });
    await user.replaces('metadata:', 'metdata:');
    const isUnderlined = async (hidesAnswer: boolean): Promise<boolean> => {
      hides(user, hidesAnswer ? 'answer' : 'nothing');
      await user.waits(1);
      return user.window.languages.api.getDiagnostics(user.editor.document.uri).length > 0;
    };
    expect([await isUnderlined(true), await isUnderlined(false)]).toEqual([false, true]);
  }));
