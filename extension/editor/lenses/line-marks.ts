// Marks the lines of a file that differ from the cluster.
import { vscode } from '../../vscode.ts';

export type LineRange = readonly [first: number, last: number];

export class LineMarks implements vscode.Disposable {
  #type: vscode.TextEditorDecorationType | undefined;
  readonly #lines = new WeakMap<vscode.TextDocument, readonly LineRange[]>();
  /** An edit moves the marks, so they count only for one version of the text. */
  readonly #shown = new WeakMap<vscode.TextEditor, string>();
  readonly #subscription = vscode.window.onDidChangeActiveTextEditor((editor) => editor && this.#show(editor));

  set(document: vscode.TextDocument, lines: readonly LineRange[]): void {
    this.#lines.set(document, [...new Map(lines.map((range) => [String(range), range])).values()]);
    for (const editor of vscode.window.visibleTextEditors) if (editor.document === document) this.#show(editor);
  }

  dispose(): void {
    this.#subscription.dispose();
    this.#type?.dispose();
  }

  #show(editor: vscode.TextEditor): void {
    const lines = this.#lines.get(editor.document) ?? [];
    const key = lines.length === 0 ? '' : `${editor.document.version} ${String(lines)}`;
    if (key === (this.#shown.get(editor) ?? '')) return;
    this.#shown.set(editor, key);
    const colour = new vscode.ThemeColor('charts.blue');
    this.#type ??= vscode.window.createTextEditorDecorationType({
      isWholeLine: true,
      backgroundColor: 'rgba(55, 148, 255, 0.12)',
      borderColor: colour,
      borderStyle: 'solid',
      borderWidth: '0 0 0 2px',
      overviewRulerColor: colour,
    });
    editor.setDecorations(
      this.#type,
      lines.map(([first, last]) => new vscode.Range(first, 0, last, 0)),
    );
  }
}
