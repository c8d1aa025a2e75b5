// Shares the selected object between the picture, the tree and the editor. It moves neither the focus nor the cursor.
import { vscode } from '../vscode.ts';
import { type ObjectRef, parseRef, refText } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { App } from '../app.ts';
import { manifestFiles } from '../editor/manifests.ts';
import { keyText, ownersOf } from '../kube/owners.ts';
import { refOfManifest } from '../kube/resources.ts';
import type { Explorer } from '../explorer/explorer.ts';
import type { LinkTarget, PicturePart } from '../../lab-cluster/pictures/diagram-types.ts';
import type { FieldWish, PickedObject, ShownStep } from '../../webview/extension-api.ts';
import type { FileLine } from '../../webview/line-protocol.ts';
import { LineUnderCursor } from './line-under-cursor.ts';
import type { StepMarks } from './step-marks.ts';

export class SharedSelection implements vscode.Disposable {
  readonly #app: App;
  readonly #explorer: Explorer;
  readonly #subscriptions: vscode.Disposable;
  /** It exists while a manifest is marked. */
  #mark: vscode.TextEditorDecorationType | undefined;
  /** The file and the number of the manifest that has the cursor. */
  #underCursor = '';
  readonly #line: LineUnderCursor;
  /** Their code loads with the first replay. */
  #stepMarks: Promise<StepMarks> | undefined;
  /** Grows whenever the mark goes, so that a late answer marks nothing. */
  #marks = 0;

  constructor(app: App, explorer: Explorer) {
    this.#app = app;
    this.#explorer = explorer;
    this.#line = new LineUnderCursor(app);
    const { clusterView } = app;
    this.#subscriptions = vscode.Disposable.from(
      explorer.onSelected((ref) => {
        this.#unmark();
        clusterView.highlight(refText(ref));
      }),
      vscode.window.onDidChangeTextEditorSelection((event) => this.#followCursor(event)),
    );
  }

  dispose(): void {
    this.#unmark();
    this.#line.dispose();
    void this.#stepMarks?.then((marks) => marks.dispose());
    this.#subscriptions.dispose();
  }

  /** The user has selected an object in a picture. */
  async takeFromView({ object, part, linkTo }: PickedObject): Promise<void> {
    const ref = parseRef(object);
    this.#line.clear();
    this.#unmark();
    if (ref === undefined) return;
    this.#explorer.reveal(ref);
    await this.#markManifest(ref, this.#app.secrecy.shown('explanations', linkTo ?? part));
  }

  async markStep(step: ShownStep | undefined): Promise<void> {
    this.#stepMarks ??= import('./step-marks.ts').then(({ StepMarks }) => new StepMarks(this.#app));
    await (await this.#stepMarks).show(step);
  }

  /** The card no longer tells of this line, or has stayed with something else. */
  endLine(line: Pick<FileLine, 'uri' | 'number'>): void {
    this.#line.unmark(line);
  }

  /** Calls the listener whenever the view gets the explanation of a field. */
  onExplained(listener: (uri: string) => void): vscode.Disposable {
    return this.#line.onExplained(listener);
  }

  /** Does what a click at this place would do. */
  explainAt(document: vscode.TextDocument, position: vscode.Position): void {
    this.#line.follow(document, position, false);
  }

  /** `line` is counted from 1. */
  async showLine(uri: string, line: number): Promise<void> {
    const document = await vscode.workspace.openTextDocument(vscode.Uri.parse(uri));
    const visible = vscode.window.visibleTextEditors.find((each) => each.document === document);
    const viewColumn = visible?.viewColumn ?? (await this.#app.columns.forFiles());
    const editor = await vscode.window.showTextDocument(document, { viewColumn, preserveFocus: true });
    const { range } = document.lineAt(Math.min(line, document.lineCount) - 1);
    this.#unmark();
    editor.setDecorations((this.#mark = createMark()), [range]);
    editor.revealRange(range, vscode.TextEditorRevealType.InCenterIfOutsideViewport);
  }

  /** Shows and marks the line of a field. */
  async showField(wish: FieldWish): Promise<void> {
    const shown = await (await import('../inside/show-field.ts')).showField(this.#app, wish);
    this.#unmark();
    shown?.editor.setDecorations((this.#mark = createMark()), [shown.range]);
    if (shown === undefined || wish.purpose !== 'edit') return;
    await (await import('../inside/offer-fix.ts')).offerFix(this.#app, shown.editor.document, shown.range.start.line);
  }

  #unmark(): void {
    this.#marks++;
    this.#mark?.dispose();
    this.#mark = undefined;
  }

  /** A pod has the manifest of its workload. If no line of it gives the part, the whole manifest is marked. */
  async #markManifest(ref: ObjectRef, part: PicturePart | LinkTarget | undefined): Promise<void> {
    const { store, manifests, namespaces, reader } = this.#app;
    const marks = this.#marks;
    const stored = store.get(ref.plural, keyText(ref));
    const wanted = [ref, ...(stored === undefined ? [] : ownersOf(stored, store))].map(refText);
    for (const editor of vscode.window.visibleTextEditors) {
      const { document } = editor;
      if (vscode.languages.match(manifestFiles(), document) === 0) continue;
      const outline = manifests.of(document)?.documents.find((each) => {
        const named = refOfManifest(each, namespaces.of(document.uri));
        return named !== undefined && wanted.includes(refText(named));
      });
      if (outline === undefined) continue;
      const asked = { file: String(document.uri), text: document.getText(), offset: outline.start };
      const lines = part === undefined ? [] : await reader.call('shownLines', { ...asked, part });
      if (marks !== this.#marks) return;
      const whole = new vscode.Range(
        document.positionAt(outline.start),
        document.positionAt(Math.max(outline.start, outline.end - 1)),
      );
      const ranges = lines.map((line) => new vscode.Range(line - 1, 0, line - 1, 0));
      const [range = whole] = ranges;
      editor.setDecorations((this.#mark ??= createMark()), ranges.length > 0 ? ranges : [whole]);
      const isInSight = editor.visibleRanges.some(
        ({ start, end }) => start.line <= range.end.line && range.start.line <= end.line,
      );
      if (!isInSight) editor.revealRange(range, vscode.TextEditorRevealType.AtTop);
    }
  }

  /** Typing in a manifest does not take the selection back from another card. A click does. */
  #followCursor({
    textEditor: { document },
    selections: [selection],
    kind,
  }: vscode.TextEditorSelectionChangeEvent): void {
    const { clusterView, manifests, namespaces } = this.#app;
    const { Keyboard, Mouse } = vscode.TextEditorSelectionChangeKind;
    if (kind !== Keyboard && kind !== Mouse) return;
    this.#unmark();
    const outlines = clusterView.isVisible ? manifests.of(document)?.documents : undefined;
    if (outlines === undefined || selection === undefined) return this.#line.clear();
    const offset = document.offsetAt(selection.active);
    const index = outlines.findIndex(({ start, end }) => start <= offset && offset <= end);
    const outline = outlines[index];
    const place = `${document.uri.toString()} ${index}`;
    const isNew = place !== this.#underCursor || (kind === Mouse && selection.isEmpty);
    this.#underCursor = place;
    const ref = outline && refOfManifest(outline, namespaces.of(document.uri));
    if (isNew && ref !== undefined) clusterView.highlight(refText(ref), { isCursor: true });
    this.#line.follow(document, selection.active, kind === Keyboard);
  }
}

function createMark(): vscode.TextEditorDecorationType {
  return vscode.window.createTextEditorDecorationType({
    isWholeLine: true,
    backgroundColor: new vscode.ThemeColor('editor.rangeHighlightBackground'),
    // High contrast themes have no such background.
    borderColor: new vscode.ThemeColor('focusBorder'),
    borderStyle: 'solid',
    borderWidth: '0 0 0 2px',
    overviewRulerColor: new vscode.ThemeColor('editorOverviewRuler.rangeHighlightForeground'),
  });
}
