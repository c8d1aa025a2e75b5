// Reads and changes VS Code's editor groups, wherever the focus is.
import { vscode } from '../vscode.ts';

/** The result of the command `vscode.getEditorLayout`. */
export interface EditorLayout {
  /** 0 for columns, 1 for rows. */
  readonly orientation: 0 | 1;
  readonly groups: readonly { readonly size: number; readonly groups?: readonly unknown[] }[];
}

const ORDINALS = ['First', 'Second', 'Third', 'Fourth', 'Fifth', 'Sixth', 'Seventh', 'Eighth'];

export function readLayout(): Thenable<EditorLayout> {
  return vscode.commands.executeCommand<EditorLayout>('vscode.getEditorLayout');
}

export function setColumnLayout(groups: readonly object[]): Thenable<unknown> {
  return vscode.commands.executeCommand('vscode.setEditorLayout', { orientation: 0, groups });
}

export function workbench(action: string): Thenable<unknown> {
  return vscode.commands.executeCommand(`workbench.action.${action}`);
}

/** VS Code's actions work on the group that has the focus. They are sent as one command, so that no webview can take it in between. */
export function inGroup(column: number, ...actions: readonly string[]): Thenable<unknown> {
  const commands = [`focus${ORDINALS[column - 1] ?? 'Last'}EditorGroup`, ...actions].map((action) => `workbench.action.${action}`);
  return vscode.commands.executeCommand('runCommands', { commands });
}
