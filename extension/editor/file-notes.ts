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

/** VS Code has no event for a new width of an editor. */
const WIDTH_CHECK_MS = 500;
/** The line numbers, the folding marks and the scroll bar; and the minimap at its widest. */
const MARGINS_PX = { always: 84, minimap: 120 };
/** In the usual fonts of editors, a character is this much of the font's size wide. */
const CHARACTER_SHARE = 0.602;
const MIN_SHOWN_LENGTH = 12;
const SAVED_FILES = 'kubelab.explainedFiles';

export class FileNotes implements vscode.Disposable {
  readonly #app: () => App;
  /** The URIs of the files that have their notes switched on. */
  readonly #files = new Set<string>();
  /** They exist only while a file has its notes switched on. */
  #active: { readonly type: vscode.TextEditorDecorationType; readonly subscriptions: vscode.Disposable } | undefined;
  /** How many characters each visible editor had room for when its notes were cut. */
  #lengths = '';
  #isWorking = false;
  #isOutdated = false;

  constructor(app: () => App) {
    this.#app = app;
  }

  /** A reload of the window keeps the notes. */
  restore(): void {
    for (const file of this.#app().extension.workspaceState.get<readonly string[]>(SAVED_FILES, []))
      this.#files.add(file);
    if (this.#files.size > 0) this.#update();
  }

  /** Whether an editor shows notes. */
  get areVisible(): boolean {
    return vscode.window.visibleTextEditors.some(({ document }) => this.#files.has(String(document.uri)));
  }

  toggle(uri: vscode.Uri): void {
    this.set(uri, !this.#files.has(String(uri)));
  }

  set(uri: vscode.Uri, isOn: boolean): void {
    if (isOn === this.#files.has(String(uri))) return;
    this.#files[isOn ? 'add' : 'delete'](String(uri));
    void this.#app().extension.workspaceState.update(SAVED_FILES, [...this.#files]);
    this.#update();
  }

  dispose(): void {
    this.#active?.type.dispose();
    this.#active?.subscriptions.dispose();
    this.#active = undefined;
  }

  #update(): void {
    const files = [...this.#files].map((file) => ({ uri: vscode.Uri.parse(file) }));
    void vscode.commands.executeCommand('setContext', 'kubelab.explainedPaths', menuPaths(files));
    if (files.length === 0) return this.dispose();
    this.#active ??= this.#activate();
    void this.#refresh();
  }

  #activate(): { type: vscode.TextEditorDecorationType; subscriptions: vscode.Disposable } {
    const { manifests, secrecy, warnings, lab } = this.#app();
    const refresh = (): void => void this.#refresh();
    const timer = setInterval(() => void this.#followWidths(), WIDTH_CHECK_MS);
    return {
      type: vscode.window.createTextEditorDecorationType({
        after: { color: new vscode.ThemeColor('descriptionForeground') },
      }),
      subscriptions: vscode.Disposable.from(
        manifests.onDidRead(refresh),
        // A change of the language also reports a closed document.
        vscode.workspace.onDidCloseTextDocument(
          ({ uri, isClosed }) => isClosed && !lab.isWindowClosing && this.set(uri, false),
        ),
        // A note can name a line of another file.
        warnings.keepCurrent(refresh),
        secrecy.onChange(refresh),
        vscode.window.onDidChangeVisibleTextEditors(refresh),
        { dispose: () => clearInterval(timer) },
      ),
    };
  }

  async #followWidths(): Promise<void> {
    const editors = vscode.window.visibleTextEditors.filter(({ document }) => this.#files.has(String(document.uri)));
    const lengths = String(await Promise.all(editors.map((editor) => this.#lineLengthIn(editor))));
    if (lengths === this.#lengths) return;
    this.#lengths = lengths;
    await this.#refresh();
  }

  async #lineLengthIn({ viewColumn, document }: vscode.TextEditor): Promise<number> {
    const widthPx = viewColumn && (await this.#app().layout().widthOf(viewColumn));
    if (widthPx === undefined) return Number.POSITIVE_INFINITY;
    const settings = vscode.workspace.getConfiguration('editor', document);
    const minimapPx = settings.get('minimap.enabled', true) ? Math.min(MARGINS_PX.minimap, widthPx / 8) : 0;
    return Math.floor((widthPx - MARGINS_PX.always - minimapPx) / (settings.get('fontSize', 14) * CHARACTER_SHARE));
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
    const text = this.#files.has(String(document.uri)) ? document.getText() : '';
    const isRead = text !== '' && text.length <= maxCheckedCharacters && this.#active !== undefined;
    const notes = isRead ? await reader.call('notes', { file: document.uri.toString(), text }) : [];
    const lineLength = notes.length > 0 ? await this.#lineLengthIn(editor) : 0;
    // After an edit, the next reading asks again.
    if (document.version !== version || this.#active === undefined) return;
    const shown = secrecy.shown('explanations', notes) ?? [];
    editor.setDecorations(this.#active.type, decorationsOf(document, shown, lineLength));
  }
}

function decorationsOf(
  document: vscode.TextDocument,
  notes: readonly LineNote[],
  lineLength: number,
): vscode.DecorationOptions[] {
  const placed = notes.flatMap(({ line, note }) =>
    line <= document.lineCount ? [{ note, end: document.lineAt(line - 1).range.end }] : [],
  );
  const gapAfter = createNoteGap(placed.map(({ end }) => end.character));
  return placed.map(({ note, end }) => ({
    range: new vscode.Range(end, end),
    hoverMessage: new vscode.MarkdownString(plainMarkdown(note)),
    renderOptions: {
      after: {
        contentText: shortened(note, lineLength - end.character - gapAfter(end.character)),
        margin: `0 0 0 ${gapAfter(end.character)}ch`,
      },
    },
  }));
}

/** VS Code would cut a note off without a sign. Its hover has the rest. */
function shortened(note: string, room: number): string {
  const length = Math.max(MIN_SHOWN_LENGTH, room);
  return note.length > length ? `${note.slice(0, length - 1).trimEnd()}…` : note;
}
