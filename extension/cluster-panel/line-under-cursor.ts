// Tells the cluster view about the line to which the user moves the cursor, and outlines the lines that must match it.
// Typing explains nothing, because the card then tells of the edit.
import { refText } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { ExplainedField } from '../../lab-cluster/manifests/fields/field-types.ts';
import type { CursorLine, FileLine, LineField } from '../../webview/line-protocol.ts';
import type { App } from '../app.ts';
import { manifestFiles } from '../editor/manifests.ts';
import { refOfManifest } from '../kube/resources.ts';
import { Emitter } from '../lab/emitter.ts';
import { textOf } from '../lab/errors.ts';
import { vscode } from '../vscode.ts';

interface Place {
  readonly document: vscode.TextDocument;
  readonly position: vscode.Position;
}

export class LineUnderCursor implements vscode.Disposable {
  readonly #app: App;
  readonly #subscriptions: vscode.Disposable;
  /** The line that the view has got. */
  #shown: (Place & Pick<ExplainedField, 'partners'> & Pick<CursorLine, 'problem'>) | undefined;
  readonly #explained = new Emitter<string>();
  /** They exist while a line is shown. */
  #marks: readonly vscode.TextEditorDecorationType[] = [];
  /** The newest place, until its answer has arrived. Only one request runs at a time. */
  #wanted: Place | undefined;
  #isAsking = false;
  /** The changes of the last edit, until the cursor has followed them. */
  #edits: readonly vscode.TextDocumentContentChangeEvent[] = [];

  constructor(app: App) {
    this.#app = app;
    this.#subscriptions = vscode.Disposable.from(
      vscode.workspace.onDidChangeTextDocument((event) => this.#noteEdit(event)),
      vscode.window.onDidChangeVisibleTextEditors(() => this.#mark()),
      app.manifests.onDidClose(() => this.#shown?.document.isClosed === true && this.clear()),
      vscode.languages.onDidChangeDiagnostics(() => this.#checkProblem()),
      app.secrecy.onHide('explanations', () => this.clear()),
    );
  }

  /** Gives the URI of the file. */
  readonly onExplained = this.#explained.event;

  dispose(): void {
    for (const mark of this.#marks) mark.dispose();
    this.#subscriptions.dispose();
  }

  /** The user has moved the cursor in a manifest, by a key or a click. */
  follow(document: vscode.TextDocument, position: vscode.Position, isByKey: boolean): void {
    const offset = document.offsetAt(position);
    const isTyped = this.#edits.some(
      ({ rangeOffset, text }) => rangeOffset <= offset && offset <= rangeOffset + text.length,
    );
    this.#edits = [];
    if (isTyped && isByKey) return;
    this.#wanted = this.#app.secrecy.shown('explanations', { document, position });
    void this.#ask();
  }

  clear(): void {
    this.#wanted = undefined;
    if (this.#shown === undefined) return;
    this.#shown = undefined;
    this.#mark();
    this.#app.clusterView.panel.post({ type: 'explainLine' });
  }

  /** The cursor may have moved on meanwhile, and its new line keeps its marks. */
  unmark({ uri, number }: Pick<FileLine, 'uri' | 'number'>): void {
    if (String(this.#shown?.document.uri) !== uri || this.#shown?.position.line !== number - 1) return;
    this.#shown = undefined;
    this.#mark();
  }

  /** The check of an edit may end after the user has moved to its line. */
  #checkProblem(): void {
    const shown = this.#shown;
    if (shown === undefined || problemAt(shown.document, shown.position.line)?.message === shown.problem?.message)
      return;
    this.#wanted ??= { document: shown.document, position: shown.position };
    void this.#ask();
  }

  #noteEdit({ document, contentChanges }: vscode.TextDocumentChangeEvent): void {
    if (contentChanges.length === 0 || vscode.languages.match(manifestFiles(), document) === 0) return;
    this.#edits = contentChanges;
    this.clear();
  }

  async #ask(): Promise<void> {
    if (this.#isAsking) return;
    this.#isAsking = true;
    for (let place = this.#wanted; place !== undefined; place = this.#wanted) {
      const field = await this.#fieldAt(place);
      if (place !== this.#wanted) continue;
      this.#wanted = undefined;
      this.#show(place, field);
    }
    this.#isAsking = false;
  }

  async #fieldAt({ document, position }: Place): Promise<ExplainedField | undefined> {
    const { reader, log } = this.#app;
    const asked = { file: String(document.uri), text: document.getText(), offset: document.offsetAt(position) };
    const field = await reader
      .call('explainLine', asked)
      .catch((error: unknown) => log(`The line could not be explained: ${textOf(error)}`));
    return field ?? undefined;
  }

  #show({ document, position }: Place, field: ExplainedField | undefined): void {
    const problem = problemAt(document, position.line);
    if (field === undefined && problem === undefined) return this.clear();
    const line: CursorLine = {
      ...fileLine(String(document.uri), position.line + 1),
      object: this.#objectAt({ document, position }),
      problem,
      field: field && this.#lineField(field, document),
    };
    this.#shown = { document, position, problem, partners: field?.partners ?? [] };
    this.#mark();
    this.#app.clusterView.panel.post({ type: 'explainLine', line });
    if (field !== undefined) this.#explained.fire(line.uri);
  }

  #objectAt({ document, position }: Place): string {
    const { manifests, namespaces } = this.#app;
    const offset = document.offsetAt(position);
    const outline = manifests.of(document)?.documents.findLast(({ start }) => start <= offset);
    const ref = outline && refOfManifest(outline, namespaces.of(document.uri));
    return ref === undefined ? '' : refText(ref);
  }

  #lineField({ object, path, card, actors, part, partners }: ExplainedField, document: vscode.TextDocument): LineField {
    const namespace = this.#app.namespaces.of(document.uri);
    return {
      kind: object.kind,
      name: object.name,
      path,
      card,
      actors,
      part,
      partners: partners.map(({ role, file, line, object: other }) => {
        const ref = refOfManifest({ ...other, namespace: other.namespace ?? '' }, namespace);
        const title = `${other.kind} ${other.name}`;
        return { ...fileLine(file, line), role, title, object: ref === undefined ? '' : refText(ref) };
      }),
    };
  }

  #mark(): void {
    for (const mark of this.#marks) mark.dispose();
    this.#marks = [];
    if (this.#shown === undefined) return;
    const { document: own, position, partners } = this.#shown;
    const [band, outline] = (this.#marks = createMarks());
    for (const editor of vscode.window.visibleTextEditors) {
      const { document } = editor;
      const ranges = partners
        .filter(({ file }) => file === String(document.uri))
        .map(({ start, end }) => new vscode.Range(document.positionAt(start), document.positionAt(end)));
      editor.setDecorations(outline, ranges);
      if (document === own) editor.setDecorations(band, [new vscode.Range(position, position)]);
    }
  }
}

export function fileLine(uri: string, number: number): FileLine {
  return { uri, file: vscode.Uri.parse(uri).path.replace(/^.*\//, ''), number };
}

/** An error comes before a warning, and a hint is no problem. */
function problemAt({ uri }: vscode.TextDocument, line: number): CursorLine['problem'] {
  const { Error: error, Warning: warning } = vscode.DiagnosticSeverity;
  const [worst] = vscode.languages
    .getDiagnostics(uri)
    .filter(({ source, range, severity }) => source === 'kubelab' && range.start.line === line && severity <= warning)
    .toSorted((one, other) => one.severity - other.severity);
  return worst && { message: worst.message, isError: worst.severity === error };
}

/** The band shows which line the card is about, also after the focus has moved to the card. */
function createMarks(): readonly [band: vscode.TextEditorDecorationType, outline: vscode.TextEditorDecorationType] {
  const colour = new vscode.ThemeColor('textLink.foreground');
  return [
    vscode.window.createTextEditorDecorationType({ isWholeLine: true, backgroundColor: 'rgba(76, 157, 255, 0.14)' }),
    vscode.window.createTextEditorDecorationType({
      outlineColor: colour,
      outlineStyle: 'solid',
      outlineWidth: '1px',
      borderRadius: '3px',
      overviewRulerColor: colour,
    }),
  ];
}
