// Shows a note after each line that matters, in the files for which the user has switched on Explain This File. The
// notes are decorations, so they never enter the text.
import { vscode } from '../vscode.ts';
import { maxCheckedCharacters } from '../../lab-cluster/clients/kubectl/yaml-text.ts';
import type { LineNote } from '../../lab-cluster/manifests/fields/field-types.ts';
import { createNoteGap } from '../../lab-cluster/manifests/fields/note-column.ts';
import type { App } from '../app.ts';
import { textOf } from '../lab/errors.ts';
import { plainMarkdown } from './field-hover.ts';
import { menuPaths } from './manifest-keys.ts';

/** VS Code doesn't say how wide an editor is, so a longer note is cut, and its hover has the rest. */
const MAX_SHOWN_LENGTH = 110;

export class FileNotes implements vscode.Disposable {
  readonly #app: () => App;
  readonly #documents = new Set<vscode.TextDocument>();
  /** They exist only while a file has its notes switched on. */
  #active: { readonly type: vscode.TextEditorDecorationType; readonly subscriptions: vscode.Disposable } | undefined;
  #isWorking = false;
  #isOutdated = false;

  constructor(app: () => App) {
    this.#app = app;
  }

  toggle(document: vscode.TextDocument): void {
    if (!this.#documents.delete(document)) this.#documents.add(document);
    this.#update();
  }

  dispose(): void {
    this.#active?.type.dispose();
    this.#active?.subscriptions.dispose();
    this.#active = undefined;
  }

  #update(): void {
    for (const document of this.#documents) if (document.isClosed) this.#documents.delete(document);
    void vscode.commands.executeCommand('setContext', 'kubelab.explainedPaths', menuPaths([...this.#documents]));
    if (this.#documents.size === 0) return this.dispose();
    this.#active ??= this.#activate();
    void this.#refresh();
  }

  #activate(): { type: vscode.TextEditorDecorationType; subscriptions: vscode.Disposable } {
    const { manifests, secrecy, warnings } = this.#app();
    const refresh = (): void => void this.#refresh();
    return {
      type: vscode.window.createTextEditorDecorationType({
        after: { color: new vscode.ThemeColor('descriptionForeground') },
      }),
      subscriptions: vscode.Disposable.from(
        manifests.onDidRead(refresh),
        manifests.onDidClose(() => this.#update()),
        // A note can name a line of another file.
        warnings.keepCurrent(refresh),
        secrecy.onChange(refresh),
        vscode.window.onDidChangeVisibleTextEditors(refresh),
      ),
    };
  }

  /** One request runs at a time, so fast typing can't pile them up. */
  async #refresh(): Promise<void> {
    this.#isOutdated = true;
    if (this.#isWorking) return;
    this.#isWorking = true;
    try {
      while (this.#isOutdated && this.#active !== undefined) {
        this.#isOutdated = false;
        for (const editor of vscode.window.visibleTextEditors) await this.#show(editor);
      }
    } catch (error) {
      if (this.#active !== undefined) this.#app().log(`The notes could not be computed: ${textOf(error)}`);
    } finally {
      this.#isWorking = false;
    }
  }

  async #show(editor: vscode.TextEditor): Promise<void> {
    const { reader, secrecy } = this.#app();
    const { document } = editor;
    const { version } = document;
    const text = this.#documents.has(document) ? document.getText() : '';
    const isRead = text !== '' && text.length <= maxCheckedCharacters && this.#active !== undefined;
    const notes = isRead ? await reader.call('notes', { file: document.uri.toString(), text }) : [];
    // After an edit, the next reading asks again.
    if (document.version !== version || this.#active === undefined) return;
    editor.setDecorations(this.#active.type, decorationsOf(document, secrecy.shown('explanations', notes) ?? []));
  }
}

function decorationsOf(document: vscode.TextDocument, notes: readonly LineNote[]): vscode.DecorationOptions[] {
  const placed = notes.flatMap(({ line, note }) =>
    line <= document.lineCount ? [{ note, end: document.lineAt(line - 1).range.end }] : [],
  );
  const gapAfter = createNoteGap(placed.map(({ end }) => end.character));
  return placed.map(({ note, end }) => ({
    range: new vscode.Range(end, end),
    hoverMessage: new vscode.MarkdownString(plainMarkdown(note)),
    renderOptions: {
      after: {
        contentText: shortened(note),
        margin: `0 0 0 ${gapAfter(end.character)}ch`,
      },
    },
  }));
}

function shortened(note: string): string {
  return note.length > MAX_SHOWN_LENGTH ? `${note.slice(0, MAX_SHOWN_LENGTH).trimEnd()}…` : note;
}
