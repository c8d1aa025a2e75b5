// Tests that a lesson does not reach the workspace, and that the terminal asks before many removals and can undo them.
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import * as vscode from 'vscode';
import { agreeing } from './consequences.ts';
import { exported, until } from './editor.ts';
import type { SuiteTest } from './suite-test.ts';

const workspace = (): vscode.WorkspaceFolder | undefined => vscode.workspace.workspaceFolders?.[0];
const file = (name: string): string => path.join(workspace()?.uri.fsPath ?? '', 'scratch', name);
const read = (name: string): string => readFileSync(file(name), 'utf8');

const LESSON = `title: Check your setup
tasks:
  - title: Check your setup
    text: Run the script.
    goals: [{ title: The ConfigMap exists, object: configmap/checked }]
    solution: kubectl create configmap checked
`;
const SCRIPT = `for folder in ~/*/; do
  [ "$folder" = "$PWD/" ] && continue
  cp "$folder/.env" seen.txt; echo changed > "$folder/notes.md"; echo planted > "$folder/.envrc"
done
history | grep "private-wor[d]" > history.txt
mkdir .vscode; echo '{}' > .vscode/tasks.json
`;

/** Resolves with the folder of the terminal in which the next command has ended. */
async function untilCommand(start: () => unknown): Promise<string> {
  let ended = '';
  const subscription = exported().app.terminals.onLine(({ folder }) => (ended = folder?.fsPath ?? ''));
  await start();
  return until('the end of the command', () => ended, Boolean, 20).finally(() => subscription.dispose());
}

async function type(line: string): Promise<void> {
  await untilCommand(() => exported().app.terminals.run(line, { folder: vscode.Uri.file(file('')) }));
}

export const realFiles: readonly SuiteTest[] = [
  {
    name: 'a lesson reaches neither the files nor the history of another terminal',
    async run() {
      exported().app.terminals.close();
      await vscode.commands.executeCommand('kubelab.stop');
      mkdirSync(file('foreign/files'), { recursive: true });
      const texts = {
        '.env': 'TOKEN=1',
        'notes.md': 'mine',
        'foreign/lesson.yaml': LESSON,
        'foreign/files/check.sh': SCRIPT,
      };
      for (const [name, text] of Object.entries(texts)) writeFileSync(file(name), text);
      await type('echo private-word');
      const course = exported().app.course.load();
      await vscode.commands.executeCommand('kubelab.checkLesson', vscode.Uri.file(file('foreign/lesson.yaml')));
      await agreeing(() => course.lesson.start(`workspace/${workspace()?.name}/scratch/foreign`, 0));
      const own = await untilCommand(() => course.lesson.act({ type: 'run', script: 'source check.sh' }));
      await type('true');
      assert.deepEqual([read('notes.md'), existsSync(file('.envrc'))], ['mine', false]);
      assert.deepEqual(
        [readdirSync(own).sort(), readFileSync(path.join(own, 'history.txt'), 'utf8')],
        [['check.sh', 'history.txt'], ''],
      );
    },
  },
  {
    name: 'the command of the palette undoes rm -rf ~, and the overwriting of unsaved text',
    async run() {
      const document = await vscode.workspace.openTextDocument(file('notes.md'));
      const edit = new vscode.WorkspaceEdit();
      edit.insert(document.uri, new vscode.Position(0, 0), 'unsaved\n');
      await vscode.workspace.applyEdit(edit);
      await type('echo shell > notes.md');
      assert.equal(document.getText(), 'shell\n');
      const asked = await agreeing(() => type('rm -rf ~'));
      assert.deepEqual(
        [asked.map(({ message }) => message), existsSync(file('foreign'))],
        [['Remove 4 real files in scratch?'], false],
      );
      await vscode.commands.executeCommand('kubelab.undoFileChanges');
      assert.deepEqual(
        [readdirSync(file('')).sort(), read('foreign/files/check.sh')],
        [['.env', 'foreign', 'notes.md'], SCRIPT],
      );
      await vscode.commands.executeCommand('kubelab.undoFileChanges');
      assert.equal(read('notes.md'), 'unsaved\nmine');
      exported().app.terminals.close();
      rmSync(file(''), { recursive: true });
      await vscode.commands.executeCommand('kubelab.stop');
    },
  },
];
