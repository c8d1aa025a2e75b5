// Tests what a lesson does with the open editors: it waits for their saves before it replaces files, and scrolls to the
// line of a task.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { paintLesson, smallCourse } from '../test/small-course.ts';
import { presses } from '../test/stand-in/lesson-page.ts';
import { withUser } from '../test/stand-in/scenario.ts';

test.each([
  ['the lesson, because the editor has lost the focus', 10_000],
  ['Auto Save', 1500],
])('a reset restores a file whose slow save was begun by %s', (saver, participantMs) =>
  withUser({ course: smallCourse, hasCluster: false }, async (user) => {
    await user.runs('openLesson', 'lessons/paint');
    await presses(user, { type: 'start', id: 'lessons/paint', task: 0 }, 1);
    await presses(user, { type: 'openFile', file: 'paint.yaml' });
    await user.replaces('red', 'pink');
    const { document } = user.editor;
    user.window.documents.participantMs = participantMs;
    if (saver === 'Auto Save') void document.save();
    else await presses(user, { type: 'openFile', file: 'notes.txt' });
    await user.runs('resetLesson');
    await user.waits(12);
    expect(readFileSync(document.uri.fsPath, 'utf8')).toContain('colour: red');
    expect(document.getText()).toContain('colour: red');
    expect(user.app.course.load().lesson.page).toMatchObject({ replaced: ['paint.yaml'] });
  }),
);

test('scrolls to the line of a task at the start, at the next task, and when the learner opens the file', () => {
  const lesson = paintLesson
    .replace('open: paint.yaml', 'open: paint.yaml\n    reveal: colour')
    .replace('text: Change it again.', '$&\n    open: paint.yaml\n    reveal: kind');
  return withUser(
    { course: { ...smallCourse, 'lessons/paint/lesson.yaml': lesson }, hasCluster: false },
    async (user) => {
      await user.runs('openLesson', 'lessons/paint');
      await presses(user, { type: 'start', id: 'lessons/paint', task: 0 }, 1);
      await presses(user, { type: 'openFile', file: 'paint.yaml' });
      await user.runs('skipTask');
      await presses(user, { type: 'showTask', task: 1 });
      expect(user.transcript.match(/(?<=paint.yaml scrolls to line )\d+/g)).toEqual(['6', '6', '2']);
    },
  );
});
