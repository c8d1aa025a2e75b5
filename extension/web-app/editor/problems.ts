// Underlines the extension's diagnostics, and counts them below the text. On request it shows one there, with its quick
// fixes.
import { setDiagnostics } from '@codemirror/lint';
import { Decoration, type EditorView } from '@codemirror/view';
import { html, nothing, render } from 'lit';
import type * as api from 'vscode';
import { counted } from '../../../lab-cluster/base/text/phrases.ts';
import { icon } from '../../../webview/theme/icons.ts';
import { attempt } from '../files/workspace-host.ts';
import { DiagnosticSeverity, NO_CANCELLATION, WorkspaceEdit } from '../values/api-values.ts';
import { setLayer } from './decoration-layers.ts';
import { type EditorContext, elementWith, offsetIn, offsetsIn, positionIn } from './editor-context.ts';

const SEVERITIES = ['error', 'warning', 'info', 'hint'] as const;
const CODE = /`([^`]+)`/g;

export class Problems {
  readonly element = Object.assign(elementWith('editor-problem'), { role: 'status' });
  readonly #view: EditorView;
  readonly #context: EditorContext;
  #all: readonly api.Diagnostic[] = [];
  #shown: api.Diagnostic | undefined;
  /** A message may give away the answer of a task, and takes room from the text. */
  #isUnfolded = false;

  constructor(view: EditorView, context: EditorContext) {
    this.#view = view;
    this.#context = context;
  }

  update(): void {
    const { languages, document } = this.#context;
    const { state } = this.#view;
    this.#all = languages.api
      .getDiagnostics(document.uri)
      .sort((a, b) => a.severity - b.severity || a.range.start.compareTo(b.range.start));
    const marks = this.#all.map(({ range, message, severity }) => ({
      ...offsetsIn(state.doc, range),
      message,
      renderMessage: () => messageElement(message),
      severity: severityName(severity),
    }));
    this.#view.dispatch(setDiagnostics(state, marks));
    const lines = marks.map(({ from, severity }) =>
      Decoration.line({ class: `${severity}-line` }).range(state.doc.lineAt(from).from),
    );
    setLayer(this.#view, 'problems', lines);
    this.followCursor();
  }

  /** Shows the problem in the line of the cursor, or else the most severe one. */
  followCursor(): void {
    const { doc, selection } = this.#view.state;
    const { line } = positionIn(doc, selection.main.head);
    const here = this.#all.filter(({ range }) => range.start.line <= line && line <= range.end.line);
    const worst = this.#all.find(({ severity }) => severity !== DiagnosticSeverity.Information);
    void this.#show(here.find((problem) => problem === this.#shown) ?? here[0] ?? worst);
  }

  goToNext(): void {
    const isAtShown =
      this.#isUnfolded &&
      this.#shown !== undefined &&
      this.#startOf(this.#shown) === this.#view.state.selection.main.head;
    const index = this.#all.findIndex((problem) => problem === this.#shown);
    this.#goTo(Math.max(0, index + Number(isAtShown)));
  }

  async offerFixes(): Promise<void> {
    const fixes = this.#shown === undefined ? [] : await this.#fixesFor(this.#shown);
    if (fixes.length === 0) throw new Error('There is no quick fix here.');
    const titles = fixes.map(({ title }) => title.replaceAll(CODE, '“$1”'));
    const chosen = await this.#context.host.showQuickPick(titles, { title: 'Quick fix' });
    const fix = fixes.find((_, at) => titles[at] === chosen);
    if (fix !== undefined && this.#shown !== undefined) await this.#apply(this.#shown, fix.title);
  }

  #startOf({ range }: api.Diagnostic): number {
    return offsetIn(this.#view.state.doc, range.start);
  }

  #goTo(index: number): void {
    this.#isUnfolded = true;
    this.#shown = this.#all[index % this.#all.length];
    if (this.#shown !== undefined)
      this.#view.dispatch({ selection: { anchor: this.#startOf(this.#shown) }, scrollIntoView: true });
    this.#view.focus();
  }

  async #show(problem: api.Diagnostic | undefined): Promise<void> {
    this.#shown = problem;
    if (this.#all.length === 0) this.#isUnfolded = false;
    if (problem === undefined) return void render(nothing, this.element);
    const fixes = this.#isUnfolded ? await this.#fixesFor(problem) : [];
    if (this.#shown !== problem) return;
    const [index, count] = [this.#all.indexOf(problem), this.#all.length];
    const link = (label: string | HTMLElement, act: () => unknown) =>
      html`<button class="link" @click=${() => attempt(this.#context.host, act)}>${label}</button>`;
    const fold = (): void => {
      this.#isUnfolded = false;
      this.#view.focus();
      this.followCursor();
    };
    const buttons = this.#isUnfolded
      ? [
          ...fixes.map(({ title }) => link(messageElement(title), () => this.#apply(problem, title))),
          typeof problem.code === 'object'
            ? link('Explain', () => this.#follow(problem.code as { readonly target: api.Uri }))
            : '',
          count > 1 ? link('Next problem', () => this.#goTo(index + 1)) : '',
          link('Hide', fold),
        ]
      : link(`Show ${counted(count, 'problem')} (F8)`, () => this.#goTo(index));
    render(
      html`${this.#isUnfolded ? html`<p tabindex="0">Line ${problem.range.start.line + 1}: ${messageElement(problem.message)}</p>` : ''}
        <div class=${severityName(problem.severity)}>${icon('warning')}${buttons}</div>`,
      this.element,
    );
  }

  /** The target of a code is a command, with its arguments as the query. */
  #follow({ target }: { readonly target: api.Uri }): unknown {
    return this.#context.host.executeCommand(target.path, ...(JSON.parse(target.query) as unknown[]));
  }

  async #fixesFor(problem: api.Diagnostic): Promise<readonly api.CodeAction[]> {
    const { languages, document } = this.#context;
    const context = { diagnostics: [problem], only: undefined, triggerKind: 1 };
    const answers = await languages.ask('actions', document, (provider, asked) =>
      provider.provideCodeActions(asked, problem.range, context, NO_CANCELLATION),
    );
    return (answers.flat() as api.CodeAction[]).filter(({ diagnostics }) => diagnostics?.length !== 0);
  }

  /** Asks for the fix again, because its positions belong to one version of the text. */
  async #apply(problem: api.Diagnostic, title: string): Promise<void> {
    const { languages, document } = this.#context;
    const chosen = (await this.#fixesFor(problem)).find((fix) => fix.title === title);
    if (chosen === undefined) return;
    await languages.ask('actions', document, (provider) => provider.resolveCodeAction?.(chosen, NO_CANCELLATION));
    const { edit, command } = chosen;
    this.#view.focus();
    if (edit instanceof WorkspaceEdit) await this.#context.documents.workspace.applyEdit(edit);
    if (command !== undefined) await this.#context.host.executeCommand(command.command, ...(command.arguments ?? []));
  }
}

/** Shows the parts in backticks as code. */
function messageElement(message: string): HTMLElement {
  const element = Object.assign(document.createElement('span'), { className: 'problem-message' });
  render(
    message.split(CODE).map((part, at) => (at % 2 === 0 ? part : html`<code>${part}</code>`)),
    element,
  );
  return element;
}

function severityName(severity: number = DiagnosticSeverity.Error): (typeof SEVERITIES)[number] {
  return SEVERITIES[severity] ?? 'error';
}
