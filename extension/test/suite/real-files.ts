// Tests that a lesson does not reach the workspace, and that the terminal asks before many removals and can undo them.
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import * as vscode from 'vscode';
import { agreeing } from './consequences.ts';
import { exported, until } from './editor.ts';
import type { SuiteTest } from './suite-test.ts';

const workspace = (): vscode.WorkspaceFolder | undefined => vscode.workspace.workspaceFolders?.[0];
let folderName = '';
const file = (name: string): string => path.join(workspace()?.uri.fsPath ?? '', folderName, name);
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

/** Creates a folder in the workspace, with private files and somebody else's lesson. */
function createFolder(name: string): void {
  folderName = name;
  mkdirSync(file('foreign/files'), { recursive: true });
  const texts = {
    '.env': 'TOKEN=1',
    'notes.md': 'mine',
    'foreign/lesson.yaml': LESSON,
    'foreign/files/check.sh': SCRIPT,
  };
  for (const [each, text] of Object.entries(texts)) writeFileSync(file(each), text);
}

export const realFiles: readonly SuiteTest[] = [
  {
    name: 'a lesson reaches neither the files nor the history of another terminal',
    cluster: 'stopped',
    async run() {
      createFolder('beside-lesson');
      await type('echo private-word');
      const course = exported().app.course.load();
      await vscode.commands.executeCommand('kubelab.checkLesson', vscode.Uri.file(file('foreign/lesson.yaml')));
      await agreeing(() => course.lesson.start(`workspace/${workspace()?.name}/beside-lesson/foreign`, 0));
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
      createFolder('scratch');
      // In a browser, VS Code saves edits automatically, so open the terminal before editing.
      await type('true');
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
    },
  },
];
