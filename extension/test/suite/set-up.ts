// Gives each test the same start: the samples, an empty window, and a new cluster that is not served to kubectl.
import { readdirSync } from 'node:fs';
import * as vscode from 'vscode';
import { agreeing } from './consequences.ts';
import { exported, until, workspaceFile } from './editor.ts';
import type { SuiteTest } from './suite-test.ts';

const run = vscode.commands.executeCommand;
const namesInWorkspace = (): readonly string[] => readdirSync(workspaceFile('').fsPath);
/** Tests add files beside these, and never change them. */
const samples = new Set(namesInWorkspace());

export async function setUp({ cluster }: SuiteTest): Promise<void> {
  const { kubectl, terminals } = exported().app;
  await discardEditors();
  terminals.close();
  for (const terminal of vscode.window.terminals) terminal.dispose();
  await until(
    'no terminal',
    () => vscode.window.terminals.length,
    (count) => count === 0,
  );
  await kubectl.stop();
  for (const name of namesInWorkspace().filter((each) => !samples.has(each)))
    await vscode.workspace.fs.delete(workspaceFile(name), { recursive: true });
  await agreeing(async () => {
    // The stop leaves a lesson or a link, so that the reset empties the cluster of the workspace.
    await run('kubelab.stop');
    await run('kubelab.reset');
    if (cluster === 'stopped') await run('kubelab.stop');
  });
  await discardEditors();
  await run('notifications.clearAll');
}

/** Close All Editors would ask about unsaved changes. */
async function discardEditors(): Promise<void> {
  const { tabGroups } = vscode.window;
  const closeOne = async (): Promise<readonly number[]> => {
    await run('workbench.action.editorLayoutSingle');
    await run('workbench.action.revertAndCloseActiveEditor');
    return tabGroups.all.map(({ tabs }) => tabs.length);
  };
  await until('one empty column', closeOne, (counts) => counts.join() === '0', 20);
}
