// Gives Home the whole editor area of VS Code while it is in front. The column of a lesson's page is too narrow for it.
import { vscode } from '../vscode.ts';

export class HomeRoom {
  #isTaken = false;
  #changing: Promise<unknown> = Promise.resolve();

  /** Home must be in the first column. */
  take(): Promise<unknown> {
    this.#isTaken = true;
    return this.#change('toggleMaximizeEditorGroup');
  }

  giveBack(): Promise<unknown> {
    if (!this.#isTaken) return this.#changing;
    this.#isTaken = false;
    return this.#change();
  }

  /** VS Code does not say whether a group is maximised. It is not, once another group has had the focus. */
  #change(...actions: readonly string[]): Promise<unknown> {
    const change = async (): Promise<void> => {
      if (vscode.window.tabGroups.all.length < 2) return void (this.#isTaken = false);
      for (const action of ['focusLastEditorGroup', 'focusFirstEditorGroup', ...actions])
        await vscode.commands.executeCommand(`workbench.action.${action}`);
    };
    // Home also works in a narrow column.
    this.#changing = this.#changing.then(change).catch(() => undefined);
    return this.#changing;
  }
}
