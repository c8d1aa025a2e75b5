// Marks the lines that the step of a replay has used, and tells the cluster view where they are.
import type { SpanId } from '../../lab-cluster/index.ts';
import { type Actor, actorSubject } from '../../lab-cluster/pictures/field-actors.ts';
import type { ShownStep } from '../../webview/extension-api.ts';
import type { FileLine } from '../../webview/line-protocol.ts';
import type { App } from '../app.ts';
import { findInFiles } from '../inside/show-field.ts';
import { textOf } from '../lab/errors.ts';
import { vscode } from '../vscode.ts';
import { fileLine } from './line-under-cursor.ts';

interface UsedLine extends FileLine {
  readonly actor: Actor;
}

/** Each costs a search in a file, and a step may concern hundreds of objects. */
const MAX_USES = 20;

export class StepMarks implements vscode.Disposable {
  readonly #app: App;
  readonly #subscriptions: vscode.Disposable;
  #step: ShownStep | undefined;
  #lines: readonly UsedLine[] = [];
  /** They exist while lines are marked. */
  #types: readonly vscode.TextEditorDecorationType[] = [];
  /** Grows with each question, so that a late answer is dropped. */
  #asked = 0;

  constructor(app: App) {
    this.#app = app;
    const refresh = (): void => void (this.#step !== undefined && this.#refresh(this.#step));
    this.#subscriptions = vscode.Disposable.from(
      app.manifests.onDidRead(refresh),
      app.secrecy.onChange(refresh),
      // The page may close in the middle of a replay.
      app.clusterView.shown.onPast((isPast) => isPast || void this.show(undefined)),
      vscode.window.onDidChangeVisibleTextEditors(() => this.#mark()),
    );
  }

  dispose(): void {
    for (const type of this.#types) type.dispose();
    this.#subscriptions.dispose();
  }

  /** Without a step, the marks go. */
  async show(step: ShownStep | undefined): Promise<void> {
    this.#step = step;
    await this.#refresh(step);
    // A replay that plays by itself must not scroll the file away from the user.
    if (step === this.#step && !this.#app.clusterView.shown.isReplaying) this.#reveal();
  }

  async #refresh(step: ShownStep | undefined): Promise<void> {
    const { secrecy, clusterView, log } = this.#app;
    const asked = ++this.#asked;
    const spans = secrecy.shown('steps', step?.spans) ?? [];
    const lines = await this.#find(spans).catch((error: unknown) => {
      log(`The lines of a step could not be found: ${textOf(error)}`);
      return [];
    });
    if (asked !== this.#asked) return;
    this.#lines = lines;
    this.#mark();
    clusterView.state.set({ stepLines: step && lines.length > 0 ? { span: step.span, lines } : undefined });
  }

  async #find(spans: readonly SpanId[]): Promise<readonly UsedLine[]> {
    const { lab, reader } = this.#app;
    const lines = new Map<string, UsedLine>();
    const uses = spans.length === 0 ? [] : await lab.call('usedFields', { spans });
    for (const use of uses.slice(0, MAX_USES)) {
      const found = await findInFiles(this.#app, { object: use.object, path: [] });
      // The fields of a chart or an overlay are in several files, under other names.
      if (found === undefined || found.name !== undefined) continue;
      const file = String(found.uri);
      for (const number of await reader.call('usedLines', {
        file,
        text: found.text,
        offset: found.manifest.start,
        use,
      }))
        lines.set(`${number} ${file}`, { ...fileLine(file, number), actor: use.actor });
    }
    return [...lines.values()].sort((one, other) => one.uri.localeCompare(other.uri) || one.number - other.number);
  }

  #mark(): void {
    for (const type of this.#types) type.dispose();
    this.#types = [];
    if (this.#lines.length === 0) return;
    const [band, caption] = (this.#types = createTypes());
    for (const editor of vscode.window.visibleTextEditors) {
      const [first] = this.#linesIn(editor);
      if (first === undefined) continue;
      const ranges = this.#linesIn(editor).map(({ number }) => editor.document.lineAt(number - 1).range);
      const contentText = `${actorSubject(first.actor)} acts on ${ranges.length === 1 ? 'this line' : 'these lines'}.`;
      const { end } = editor.document.lineAt(first.number - 1).range;
      const after = { contentText, margin: '0 0 0 3ch' };
      editor.setDecorations(band, ranges);
      editor.setDecorations(caption, [{ range: new vscode.Range(end, end), renderOptions: { after } }]);
    }
  }

  #reveal(): void {
    for (const editor of vscode.window.visibleTextEditors) {
      const line = (this.#linesIn(editor)[0]?.number ?? 0) - 1;
      if (line >= 0)
        editor.revealRange(new vscode.Range(line, 0, line, 0), vscode.TextEditorRevealType.InCenterIfOutsideViewport);
    }
  }

  #linesIn({ document }: vscode.TextEditor): readonly UsedLine[] {
    return this.#lines.filter(({ uri, number }) => uri === String(document.uri) && number <= document.lineCount);
  }
}

/** Purple is the colour of a replay. */
function createTypes(): readonly [band: vscode.TextEditorDecorationType, caption: vscode.TextEditorDecorationType] {
  const colour = new vscode.ThemeColor('charts.purple');
  return [
    vscode.window.createTextEditorDecorationType({
      isWholeLine: true,
      backgroundColor: 'rgba(167, 139, 250, 0.16)',
      borderColor: colour,
      borderStyle: 'solid',
      borderWidth: '0 0 0 3px',
      overviewRulerColor: colour,
    }),
    vscode.window.createTextEditorDecorationType({
      after: { color: new vscode.ThemeColor('editor.foreground'), fontStyle: 'italic' },
    }),
  ];
}
