// Tests the commands for teachers: they create, check and record lessons in the workspace.
import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import type * as api from 'vscode';
import { configMapText } from '../test/manifests.ts';
import { paintLesson } from '../test/small-course.ts';
import { smallProject } from '../test/small-project.ts';
import { finish } from '../test/stand-in/clock.ts';
import { presses, seesPage } from '../test/stand-in/lesson-page.ts';
import { scenariosIn, withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';

const scenario = scenariosIn(import.meta.dirname);

async function seesLessons(user: User): Promise<void> {
  await user.waits(0.6);
  user.seesTree('lessons');
}

scenario(
  'new-lesson',
  'lessons of the workspace are listed, and their mistakes are underlined',
  { hasCluster: false },
  async (user) => {
    await user.runs('checkLesson');
    await user.runs('newLesson');
    await user.answers(' ', ' Größer: 2 Pods! ').runs('newLesson');
    user.seesText(/^title/);
    for (const title of ['größer 2 pods', '???']) await user.runs('newLesson', title);
    expect(
      readdirSync(user.uri('').fsPath)
        .map((name) => name.normalize())
        .sort(),
    ).toEqual(['größer-2-pods', 'größer-2-pods-2', 'lesson']);
    await user.showsTree('lessons');
    await seesLessons(user);
    await user.replaces('minutes: 5', 'minutes: soon');
    await user.saves();
    await seesLessons(user);
    user.seesProblems();
    await user.clicksRow('lessons', 'Workspace', 'lesson');
    seesPage(user);
    await presses(user, { type: 'start', id: 'workspace/shop/lesson', task: 0 });
    await user.runs('reportLesson');
    user.seesText();
    await user.runs('checkLesson');
    await user.does('deletes a folder', () => user.window.files.delete(user.uri('lesson'), { recursive: true }));
    await user.writes('deep/paint/lesson.yaml', paintLesson.replace('open: notes.txt', 'open: ['));
    await user.writes('node_modules/other/lesson.yaml', paintLesson);
    await seesLessons(user);
    user.seesProblems(user.uri('lesson/lesson.yaml'));
    user.seesProblems(user.uri('deep/paint/lesson.yaml'));
    await user.waits(20);
    expect(user.threads.filter(({ name }) => name === 'The lesson reader').map(({ hasEnded }) => hasEnded)).toEqual([
      true,
    ]);
    await user.does('closes the folder', () => {
      user.window.files.folders = [];
      user.window.files.folderChanges.fire();
    });
    await seesLessons(user);
    await user.runs('newLesson');
    await user.runs('recordLesson');
  },
);

test('an unchanged lesson opens again without a new reader, and a changed one gets one', () =>
  withUser({ hasCluster: false }, async (user) => {
    const readers = (): number => user.threads.filter(({ name }) => name === 'The lesson reader').length;
    await user.runs('newLesson', 'first');
    await user.waits(21);
    await user.runs('previewLesson', user.uri('first/lesson.yaml'));
    expect(readers()).toBe(1);
    await user.writes('first/lesson.yaml', paintLesson);
    await user.waits(1);
    expect(readers()).toBe(2);
  }));

const brush = `title: Brush
summary: Create a ConfigMap.
minutes: 2
cluster: { workers: 1 }
tasks:
  - title: Create it
    text: Use kubectl.
    goals: [{ title: The brush exists, object: configmap/brush }]
    solution: kubectl create configmap roller
`;

test('the check of a milestone also reads the one that it continues', () =>
  withUser({ hasCluster: false, files: smallProject }, async (user) => {
    await user.opens('lessons/reach/lesson.yaml');
    await user.runs('checkLesson');
    const found = user.window.languages.api.getDiagnostics(user.uri('lessons/reach/lesson.yaml'));
    expect(found.map(({ message }) => message)).toEqual([]);
  }));

scenario(
  'check-lesson',
  'a check runs the solutions, and its problems stay until the lesson changes',
  { hasCluster: false, files: { 'brush/lesson.yaml': brush } },
  async (user) => {
    await user.opens('brush/lesson.yaml');
    await user.runs('checkLesson');
    user.seesProblems();
    await user.writes('notes.txt', 'Notes\n');
    await user.writes('other/lesson.yaml', brush);
    await user.waits(0.6);
    expect(user.window.languages.api.getDiagnostics(user.uri('brush/lesson.yaml'))).toHaveLength(1);
    await user.writes('brush/files/notes.txt', 'Notes\n');
    await user.waits(0.6);
    user.seesProblems();
    await user.replaces('roller', 'brush');
    await user.runs('checkLesson', { id: 'workspace/shop/brush' });
    user.thread('The lesson reader').hold();
    await user.begins('checkLesson', user.uri('other/lesson.yaml'));
    await user.does('cancels', () => user.window.dialogs.cancelProgress());
    await user.waits(5);
  },
);

scenario(
  'record-lesson',
  'a recording turns applied files and typed commands into a lesson',
  {
    hasCluster: false,
    files: {
      'paint.yaml': configMapText('paint'),
      'bad.yaml': configMapText('Bad!'),
      'brush.yaml': configMapText('brush'),
    },
    settings: { 'kubelab.openClusterViewOnApply': false },
  },
  async (user) => {
    const seesItem = (): void =>
      user.sees('status bar', ...user.window.dialogs.statusBar.filter((line) => line.includes('ecording')));
    for (const command of ['recordNextTask', 'stopRecording', 'recordLesson']) await user.runs(command);
    await user.answers('Paint').runs('recordLesson');
    await user.quietly(() => user.runs('recordLesson', 'Empty', 'Nothing'));
    await user.answers('Stop').runs('recordNextTask');
    await user.answers('Paint', 'Create it').runs('recordLesson');
    seesItem();
    await user.runs('recordLesson');
    await user.runs('applyFile', user.uri('paint.yaml'));
    await user.quietly(() => user.runs('applyFile', user.uri('bad.yaml')));
    seesItem();
    await user.runs('recordNextTask');
    await user.answers('Begin').runs('recordNextTask');
    await user.answers('Begin', 'Skipped').runs('recordNextTask');
    await user.runs('recordNextTask', 'Add a brush');
    for (const line of ['false', ' ', 'kubectl apply -f brush.yaml', 'kubectl label configmap brush size=large'])
      await user.types(line);
    seesItem();
    await user.runs('stopRecording');
    user.seesText();
    seesItem();
    expect([user.read('paint/files/paint.yaml'), user.read('paint/files/brush.yaml')]).toEqual([
      configMapText('paint'),
      configMapText('brush'),
    ]);
  },
);

scenario(
  'write-lesson',
  'a lesson.yaml has completion, checks while typing and a preview, and no Apply',
  { hasCluster: false },
  async (user) => {
    await user.runs('newLesson', 'Mine');
    await user.waits(1);
    const { languages } = user.window;
    const { document } = user.editor;
    expect(languages.lenses.get(document)?.map(({ command }) => command?.command)).toEqual([
      'kubelab.previewLesson',
      'kubelab.checkLesson',
    ]);
    await user.replaces('minutes: 5', 'minuts: 5');
    await user.waits(1);
    user.seesProblems();
    const offers = await finish(
      languages.ask<api.CompletionItem[]>('provideCompletionItems', document, user.rangeOf('minuts').end),
    );
    expect(offers?.map(({ insertText }) => insertText)).toContain('minutes');
    await user.replaces('minuts: 5', 'minutes: 5');
    await user.runs('previewLesson');
    await user.opens('mine/lesson.yaml');
    await user.replaces('"Mine"', 'Yours');
    await user.waits(1);
    user.seesProblems();
    seesPage(user);
  },
);

test('a check only warns about a Markdown image', () => {
  const lesson = brush.replace('roller', 'brush').replace('Use kubectl.', 'See ![a brush](brush.png).');
  return withUser({ hasCluster: false, files: { 'brush/lesson.yaml': lesson } }, async (user) => {
    await user.opens('brush/lesson.yaml');
    await user.runs('checkLesson');
    user.seesProblems();
    expect(user.transcript).toMatch(/The lesson has 1 warning\..* · warning · .*no images/s);
  });
});
