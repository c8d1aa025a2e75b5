// Underlines the problems of charts and overlays in the files that cause them, also in closed ones, and offers their
// quick fixes.
import { vscode } from '../vscode.ts';
import { warningCode } from '../manual/manual-link.ts';
import { host } from '#host';
import { fileSelector, hasPath } from '../host/places.ts';
import { severities } from '../editor/diagnostics.ts';
import { explainedDiagnostic } from '../editor/original-texts.ts';
import { mayMark } from '../editor/shown-marks.ts';
import { dependsOn, type OpenSources } from './open-sources.ts';
import type { App } from '../app.ts';
import type { SourceCheck, SpotProblem } from './source-protocol.ts';
import { locationOf, pathOf, rangeOf } from './uris.ts';

/** More problems would slow down the editor. */
const maxShown = 1000;

/** What stopped the last Apply of a source, and the paths whose change may repair it. */
type Rejection = Pick<SourceCheck, 'problems' | 'paths'> & { readonly by: 'kubelab' | 'kubelab API server' };

export class SourceDiagnostics implements vscode.CodeActionProvider, vscode.Disposable {
  readonly #app: App;
  readonly #open: OpenSources;
  readonly #collection = vscode.languages.createDiagnosticCollection('kubelab-sources');
  readonly #rejections = new Map<string, Rejection>();
  #shown: ReadonlyMap<string, readonly Shown[]> = new Map();
  readonly #subscriptions: vscode.Disposable;

  constructor(app: App, open: OpenSources) {
    this.#app = app;
    this.#open = open;
    const { manifests, secrecy } = app;
    const showIfIn = ({ document }: { readonly document: vscode.TextDocument }): void => {
      const path = pathOf(document.uri);
      if (open.checked.some(({ check }) => check.problems.some((problem) => problem.path === path))) this.#show();
    };
    this.#subscriptions = vscode.Disposable.from(
      this.#collection,
      open.onCheck(() => this.#show()),
      open.onFileChange((path) => {
        for (const [source, rejection] of this.#rejections)
          if (dependsOn(rejection, path)) this.setRejection(source, undefined);
      }),
      app.lab.onOtherHistory(() => {
        for (const [source, { by }] of this.#rejections) if (by !== 'kubelab') this.setRejection(source, undefined);
      }),
      manifests.onDidRead(showIfIn),
      manifests.onDidWarn(showIfIn),
      secrecy.onChange(() => this.#show()),
      vscode.languages.registerCodeActionsProvider(fileSelector(), this, {
        providedCodeActionKinds: [vscode.CodeActionKind.QuickFix],
      }),
    );
  }

  /** It stays underlined until a file of the source changes, or the source is sent again. */
  setRejection(source: string, rejection: Rejection | undefined): void {
    if (rejection === undefined) this.#rejections.delete(source);
    else this.#rejections.set(source, rejection);
    this.#show();
  }

  provideCodeActions(document: vscode.TextDocument, range: vscode.Range): vscode.CodeAction[] {
    const here = (this.#shown.get(pathOf(document.uri)) ?? []).filter(
      ({ start, end }) => start[0] <= range.end.line && range.start.line <= end[0],
    );
    return here.flatMap((problem) =>
      problem.fixes.map(({ title, changes }) => {
        const action = new vscode.CodeAction(title, vscode.CodeActionKind.QuickFix);
        const edit = new vscode.WorkspaceEdit();
        for (const change of changes) edit.replace(document.uri, rangeOf(change), change.text);
        return Object.assign(action, { edit, diagnostics: [this.#diagnosticOf(problem)] });
      }),
    );
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  #show(): void {
    // A base may lack what its overlays add, so it gets no warnings until the user has chosen.
    const typed = this.#open.checked.flatMap(({ check, open }) =>
      check.problems.filter(
        ({ isAboutApplication, path }) =>
          !isAboutApplication || (open !== 'overlay' && mayMark(this.#app, host.uriOf(path), 'warning')),
      ),
    );
    const rejected = [...this.#rejections.values()].flatMap(({ problems, by }) =>
      problems.map((problem) => ({ ...problem, by })),
    );
    const all = new Map<string, Shown>();
    for (const problem of [...typed.map((each) => ({ ...each, by: 'kubelab' })), ...rejected]) {
      const key = JSON.stringify([problem.path, problem.start[0], problem.explanation ?? problem.message]);
      if (all.size < maxShown && !all.has(key) && !this.#isKnown(problem)) all.set(key, problem);
    }
    const shown = new Map<string, Shown[]>();
    for (const problem of all.values()) shown.set(problem.path, [...(shown.get(problem.path) ?? []), problem]);
    for (const path of this.#shown.keys()) if (!shown.has(path)) this.#collection.delete(host.uriOf(path));
    for (const [path, problems] of shown) {
      const diagnostics = problems.map((problem) => this.#diagnosticOf(problem));
      this.#collection.set(host.uriOf(path), diagnostics);
    }
    this.#shown = shown;
  }

  /** An open resource or patch is also checked alone. */
  #isKnown({ path, start: [line], code, message }: SpotProblem): boolean {
    const document = vscode.workspace.textDocuments.find(({ uri }) => hasPath(uri) && pathOf(uri) === path);
    const own = document === undefined ? [] : (this.#app.manifests.of(document)?.problems ?? []);
    return own.some(
      (each) =>
        document?.positionAt(each.start).line === line && (each.code === code || message.includes(each.message)),
    );
  }

  #diagnosticOf(problem: Shown): vscode.Diagnostic {
    const { severity, code, related, isAboutApplication, by } = problem;
    const diagnostic = explainedDiagnostic(rangeOf(problem), problem, severities[severity]);
    diagnostic.source = by;
    if (problem.explanation === undefined) diagnostic.code = isAboutApplication ? warningCode(code) : code;
    diagnostic.relatedInformation = related.map(
      (each) => new vscode.DiagnosticRelatedInformation(locationOf(each), each.message),
    );
    return diagnostic;
  }
}

type Shown = SpotProblem & { readonly by: string };
