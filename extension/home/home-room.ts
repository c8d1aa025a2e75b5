// Gives Home the whole editor area of VS Code while it is in front. The column of a lesson's page is too narrow for it.
import { type EditorLayout, inGroup, readLayout } from '../layout/editor-groups.ts';
import { vscode } from '../vscode.ts';

export class HomeRoom {
  #isTaken = false;
  /** The two sizes of the first group, as they were last seen. */
  #sizes: { readonly usual: number; readonly maximised: number } | undefined;
  #changing: Promise<unknown> = Promise.resolve();

  /** Home must be in the first column. */
  take(): Promise<unknown> {
    this.#isTaken = true;
    return this.#change('maximised');
  }

  giveBack(): Promise<unknown> {
    if (!this.#isTaken) return this.#changing;
    this.#isTaken = false;
    return this.#change('usual');
  }

  /** VS Code only toggles, and does not say whether a group is maximised. Its size before and afterwards tells. */
  #change(wanted: 'usual' | 'maximised'): Promise<unknown> {
    const toggle = (): Thenable<unknown> => inGroup(vscode.ViewColumn.One, 'toggleMaximizeEditorGroup');
    const change = async (): Promise<void> => {
      const { groups } = await readLayout();
      if (vscode.window.tabGroups.all.length < 2) return void (this.#isTaken = false);
      const before = sizeOfFirst(groups);
      if (wanted === 'usual' && before === this.#sizes?.usual) return;
      const after = sizeOfFirst((await toggle().then(readLayout)).groups);
      this.#sizes = { usual: Math.min(before, after), maximised: Math.max(before, after) };
      if (after !== this.#sizes[wanted]) await toggle();
    };
    // Home also works in a narrow column.
    this.#changing = this.#changing.then(change).catch(() => undefined);
    return this.#changing;
  }
}

/** For a nested group: its width and its height together. */
function sizeOfFirst([first]: EditorLayout['groups']): number {
  return first === undefined ? 0 : first.size + sizeOfFirst((first.groups ?? []) as EditorLayout['groups']);
}
