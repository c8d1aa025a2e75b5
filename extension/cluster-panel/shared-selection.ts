// Shares the selected object between the picture, the tree and the editor. It moves neither the focus nor the cursor.
import { vscode } from '../vscode.ts';
import { type ObjectRef, parseRef, refText } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { App } from '../app.ts';
import { manifestFiles } from '../editor/manifests.ts';
import { keyText, ownersOf } from '../kube/owners.ts';
import { refOfManifest } from '../kube/resources.ts';
import type { Explorer } from '../explorer/explorer.ts';
import type { FieldWish } from '../../webview/extension-api.ts';

export class SharedSelection implements vscode.Disposable {
  readonly #app: App;
  readonly #explorer: Explorer;
  readonly #subscriptions: vscode.Disposable;
  /** It exists while a manifest is marked. */
  #mark: vscode.TextEditorDecorationType | undefined;
  /** The file and the number of the manifest that has the cursor. */
  #underCursor = '';

  constructor(app: App, explorer: Explorer) {
    this.#app = app;
    this.#explorer = explorer;
    const { clusterView } = app;
    this.#subscriptions = vscode.Disposable.from(
      explorer.onSelected((ref) => {
        this.#markManifest(undefined);
        clusterView.highlight(refText(ref));
      }),
      vscode.window.onDidChangeTextEditorSelection((event) => this.#followCursor(event)),
    );
  }

  dispose(): void {
    this.#markManifest(undefined);
    this.#subscriptions.dispose();
  }

  /** The user has selected an object in a picture. */
  takeFromView(object: string): void {
    const ref = parseRef(object);
    if (ref !== undefined) this.#explorer.reveal(ref);
    this.#markManifest(ref);
  }

  /** Shows and marks the line of a field. */
  async showField(wish: FieldWish): Promise<void> {
    const shown = await (await import('../inside/show-field.ts')).showField(this.#app, wish);
    this.#markManifest(undefined);
    shown?.editor.setDecorations((this.#mark = createMark()), [shown.range]);
    if (shown === undefined || wish.purpose !== 'edit') return;
    await (await import('../inside/offer-fix.ts')).offerFix(this.#app, shown.editor.document, shown.range.start.line);
  }

  /** A pod has the manifest of its workload. Without `ref`, the mark goes. */
  #markManifest(ref: ObjectRef | undefined): void {
    this.#mark?.dispose();
    this.#mark = undefined;
    if (ref === undefined) return;
    const { store, manifests, namespaces } = this.#app;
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
      const range = new vscode.Range(
        document.positionAt(outline.start),
        document.positionAt(Math.max(outline.start, outline.end - 1)),
      );
      editor.setDecorations((this.#mark ??= createMark()), [range]);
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
    this.#markManifest(undefined);
    const outlines = clusterView.isVisible ? manifests.of(document)?.documents : undefined;
    if (outlines === undefined || selection === undefined) return;
    const offset = document.offsetAt(selection.active);
    const index = outlines.findIndex(({ start, end }) => start <= offset && offset <= end);
    const outline = outlines[index];
    const place = `${document.uri.toString()} ${index}`;
    const isNew = place !== this.#underCursor || (kind === Mouse && selection.isEmpty);
    this.#underCursor = place;
    const ref = outline && refOfManifest(outline, namespaces.of(document.uri));
    if (isNew && ref !== undefined) clusterView.highlight(refText(ref), { isCursor: true });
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
