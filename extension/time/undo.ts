// Undo and Redo of a change to the cluster. Each says what it has done, and offers the way back.
import type { App } from '../app.ts';
import { showInformation } from '../notifications.ts';
import { vscode } from '../vscode.ts';
import { withReplay } from './travel.ts';

export async function undo(app: App): Promise<void> {
  const result = await withReplay(app, 'Undoing', app.lab.call('undo', null));
  if (result === undefined) return;
  if (result.title === undefined) return void showInformation('There is no change to undo.');
  const buttons = result.state.redo === undefined ? [] : ['Redo'];
  void showInformation(`Undone: ${result.title}. Your files have not changed.`, ...buttons).then((choice) => {
    if (choice !== undefined) void vscode.commands.executeCommand('kubelab.redo');
  });
}

export async function redo(app: App): Promise<void> {
  const result = await withReplay(app, 'Redoing', app.lab.call('redo', null));
  if (result === undefined) return;
  if (result.redone === undefined) return void showInformation('There is nothing to redo.');
  const { title, note = '' } = result.redone;
  void showInformation(`Redone: ${title}. ${note}`.trim());
}
