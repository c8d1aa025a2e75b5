// Tests the parts of the course that are commands: saved progress, the report of a broken lesson, and the tools for
// teachers.
import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import * as vscode from 'vscode';
import { agreeing } from './consequences.ts';
import { clickLens, exported, lensesOf, openSample, problemsOf, until } from './editor.ts';
import type { SuiteTest } from './suite-test.ts';

const run = vscode.commands.executeCommand;
const course = () => exported().app.course.load();
const lessonId = (folder: string): string => `workspace/${vscode.workspace.workspaceFolders?.[0]?.name}/${folder}`;

async function replaceIn(document: vscode.TextDocument, text: string, replacement: string): Promise<void> {
  const start = document.getText().indexOf(text);
  const edit = new vscode.WorkspaceEdit();
  edit.replace(
    document.uri,
    new vscode.Range(document.positionAt(start), document.positionAt(start + text.length)),
    replacement,
  );
  await vscode.workspace.applyEdit(edit);
  await document.save();
}

const untilProblems = (document: vscode.TextDocument, count: number) =>
  until(
    `${count} problems`,
    () => problemsOf(document),
    (found) => found.length === count,
  );

/** The lesson's folder gets this name too. */
async function startNewLesson(name: string): Promise<void> {
  await run('kubelab.newLesson', name);
  await agreeing(() => course().lesson.start(lessonId(name), 0));
}

export const courseCommands: readonly SuiteTest[] = [
  {
    name: 'a new lesson passes its check, and its mistakes are underlined in its file',
    cluster: 'stopped',
    async run() {
      await run('kubelab.newLesson', 'My lesson: one');
      const document = await openSample('my-lesson-one/lesson.yaml');
      await run('kubelab.checkLesson', document.uri);
      assert.deepEqual(problemsOf(document), []);
      await replaceIn(document, 'minutes: 5', 'minutes: soon');
      assert.equal((await untilProblems(document, 1))[0]?.text, 'minutes: soon');
      await replaceIn(document, 'minutes: soon', 'minutes: 5');
      await untilProblems(document, 0);
    },
  },
  {
    name: 'a lesson of the workspace runs, and its report contains the attempt',
    cluster: 'stopped',
    async run() {
      await startNewLesson('reported');
      await course().lesson.act({ type: 'run', script: 'kubectl scale deployment/web --replicas=4' });
      await until(
        'the hint for the mistake',
        () => course().lesson.page,
        (page) => page.kind === 'running' && page.state.tasks[0]?.hints.length === 2,
      );
      const report = await until(
        'the command in the report',
        async () => {
          await run('kubelab.reportLesson');
          const text = vscode.window.activeTextEditor?.document.getText() ?? '';
          await run('workbench.action.revertAndCloseActiveEditor');
          return text;
        },
        (text) => text.includes('kubectl scale deployment/web --replicas=4'),
      );
      assert.match(report, /- \[ \] The Deployment web has 3 ready pods: .+/);
    },
  },
  {
    name: 'values that are saved in quick succession are all kept',
    async run() {
      const { globalState } = exported().app.extension;
      const count = (): number => globalState.get('test.count', 0);
      for (let round = 0; round < 200; round++) {
        void globalState.update('test.count', count() + 1);
        // During this round trip to the window, the echo of an earlier write can arrive.
        await run('noop');
      }
      await globalState.update('test.other', undefined);
      assert.equal(count(), 200);
    },
  },
  {
    name: 'progress is exported to a file, and an import adds to it',
    cluster: 'stopped',
    async run() {
      await startNewLesson('exported');
      await run('kubelab.skipTask');
      const file = path.join(tmpdir(), `kubelab-progress-${process.pid}.json`);
      await run('kubelab.exportProgress', vscode.Uri.file(file));
      await writeFile(file, (await readFile(file, 'utf8')).replace(lessonId('exported'), 'lessons/desired-state'));
      await run('kubelab.importProgress', vscode.Uri.file(file));
      await vscode.workspace.fs.delete(vscode.Uri.file(file));
      const { progress } = course();
      assert.deepEqual(
        [progress.of('lessons/desired-state').isFinished, progress.of(lessonId('exported')).isFinished],
        [true, true],
      );
    },
  },
  {
    name: 'a recording of an Apply and of a command becomes a lesson that passes its check',
    cluster: 'stopped',
    async run() {
      await agreeing(async () => void (await run('kubelab.recordLesson', 'Recorded', 'Create a pod')));
      const pod = await openSample('pod.yaml');
      await until(
        'the lens',
        () => lensesOf(pod),
        (lenses) => lenses.includes('Apply'),
      );
      await clickLens(pod, 'Apply');
      await run('kubelab.recordNextTask', 'Create a ConfigMap');
      const { terminals } = exported().app;
      const ended = new Promise((resolve) => terminals.onLine(resolve));
      terminals.run('kubectl create configmap colours --from-literal=sky=blue');
      await ended;
      await run('kubelab.stopRecording');
      const document = await openSample('recorded/lesson.yaml');
      assert.match(document.getText(), /kubectl apply -f pod\.yaml[^]*object: configmap\/colours/);
      await run('kubelab.checkLesson', document.uri);
      assert.deepEqual(problemsOf(document), []);
    },
  },
];
