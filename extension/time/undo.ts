// Undo and Redo of a change to the cluster. Each says what it has done, and offers the way back.
import type { App } from '../app.ts';
import { showInformation } from '../notifications.ts';
import { vscode } from '../vscode.ts';
import { withReplay } from './travel.ts';

export async function undo(app: App): Promise<void> {
  const work = app.work.current;
  const result = await withReplay(app, 'Undoing', app.lab.call('undo', null));
  if (result === undefined) return;
  if (result.title === undefined) return void showInformation('There is no change to undo.');
  const { redo: undone } = result.state;
  if (undone !== undefined) app.work.keepForRedo(work);
  const buttons = undone === undefined ? [] : ['Redo'];
  void showInformation(`Undone: ${result.title}. Your files have not changed.`, ...buttons).then((choice) => {
    if (choice !== undefined) void redoFromMessage(app, undone);
  });
}

/** A message can outlast further Undos, and its button must never bring back another change than the one it names. */
async function redoFromMessage(app: App, named: string | undefined): Promise<void> {
  const next = app.lab.state?.redo;
  if (next !== undefined && next !== named) {
    const choice = await showInformation(`Changes come back in order, and the next one is: ${next}.`, 'Redo That');
    if (choice !== undefined) await redoFromMessage(app, next);
    return;
  }
  await vscode.commands.executeCommand('kubelab.redo');
}

export async function redo(app: App): Promise<void> {
  const result = await withReplay(app, 'Redoing', app.lab.call('redo', null));
  if (result === undefined) return;
  if (result.redone === undefined) return void showInformation('There is nothing to redo.');
  app.work.redo();
  const { title, note = '' } = result.redone;
  void showInformation(`Redone: ${title}. ${note}`.trim());
}
