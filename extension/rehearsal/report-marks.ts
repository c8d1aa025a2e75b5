// Underlines the findings of one report, offers their repairs as quick fixes, and follows the changes of its files.
import { vscode } from '../vscode.ts';
import { findEdits } from '../../lab-cluster/base/text/line-edits.ts';
import { looksLikeManifest } from '../../lab-cluster/manifests/validation/is-manifest.ts';
import type { Finding, Remark } from '../../lab-cluster/index.ts';
import type { App } from '../app.ts';
import { throttle } from '../lab/throttle.ts';
import { keyOfUri, presentText, uriOfKey } from './file-keys.ts';
import type { FollowedReport } from './followed-report.ts';

const SOURCE = 'kubelab rehearsal';
const FOLLOW_MS = 100;

export class ReportMarks implements vscode.CodeActionProvider, vscode.Disposable {
  readonly followed: FollowedReport;
  readonly #diagnostics = vscode.languages.createDiagnosticCollection('kubelab-rehearsal');
  readonly #refresh: ReturnType<typeof throttle>;
  readonly #subscriptions: vscode.Disposable;
  /** A file may arrive after the report has gone. */
  #isDisposed = false;

  constructor({ terminals }: App, followed: FollowedReport, onChange: () => void) {
    this.followed = followed;
    this.#refresh = throttle(FOLLOW_MS, () => {
      if (this.#isDisposed) return;
      this.#underline();
      onChange();
    });
    const watcher = vscode.workspace.createFileSystemWatcher('**');
    const note = (uri: vscode.Uri): void => void this.#note(keyOfUri(uri));
    this.#subscriptions = vscode.Disposable.from(
      this.#diagnostics,
      this.#refresh,
      watcher,
      watcher.onDidCreate(note),
      watcher.onDidChange(note),
      watcher.onDidDelete((uri) => this.#noteDeleted(keyOfUri(uri))),
      vscode.workspace.onDidChangeTextDocument(({ document }) => note(document.uri)),
      vscode.workspace.onDidCloseTextDocument(({ uri }) => note(uri)),
      // Nothing watches the folder of a lesson.
      terminals.onLine(() => void this.compare()),
      vscode.languages.registerCodeActionsProvider([{ pattern: '**' }], this, {
        providedCodeActionKinds: [vscode.CodeActionKind.QuickFix],
      }),
    );
  }

  /** Reads all files again. */
  async compare(): Promise<void> {
    for (const path of this.followed.rehearsed.keys()) this.followed.note(path, await presentText(path));
    this.#refresh();
  }

  /** Returns the first changed place. The files stay unsaved. */
  async repair(findings: readonly Finding[]): Promise<{ readonly path: string; readonly line: number } | undefined> {
    await this.compare();
    const [first] = this.followed.replacementsFor(findings);
    if (first === undefined || !(await vscode.workspace.applyEdit(this.#editFor(findings))))
      throw new Error('The repair cannot be written. Rehearse again, or make the change yourself.');
    const [edit] = findEdits(first.before.split('\n'), first.after.split('\n'));
    return edit && { path: first.path, line: edit.newFrom };
  }

  provideCodeActions(_: vscode.TextDocument, __: vscode.Range, context: vscode.CodeActionContext): vscode.CodeAction[] {
    const ours = context.diagnostics.filter(({ source }) => source === SOURCE);
    const all = ours.length === 0 ? [] : this.followed.repairable;
    const here = all.filter((finding) => ours.some(({ message }) => message === this.#messageOf(finding)));
    const offers = [...here.map((finding) => [finding]), ...(here.length > 0 && all.length > 1 ? [all] : [])];
    return offers
      .filter((findings) => this.followed.replacementsFor(findings).length > 0)
      .map((findings) => {
        const repair = findings[0]?.repair;
        const limit = repair?.isProvenWithOthers === true ? ' (proven only with the other repairs)' : '';
        const title =
          findings.length > 1 ? `Apply all repairs from the rehearsal (${findings.length})` : `${repair?.text}${limit}`;
        const action = new vscode.CodeAction(title, vscode.CodeActionKind.QuickFix);
        return Object.assign(action, {
          edit: this.#editFor(findings),
          diagnostics: ours,
          isPreferred: findings.length === 1 && limit === '',
        });
      });
  }

  dispose(): void {
    this.#isDisposed = true;
    this.#subscriptions.dispose();
  }

  async #note(path: string): Promise<void> {
    if (!this.followed.dependsOn(path)) return;
    const text = await presentText(path);
    // The files of other tools are no part of the application.
    const counts = this.followed.rehearsed.has(path) || path.includes('/templates/') || looksLikeManifest(text ?? '');
    this.followed.note(path, counts ? text : undefined);
    this.#refresh();
  }

  /** VS Code reports a deleted folder without its files, and keeps their documents for a while. */
  #noteDeleted(deleted: string): void {
    const gone = [...this.followed.rehearsed.keys(), ...this.followed.changedFiles].filter((path) =>
      `${path}/`.startsWith(`${deleted}/`),
    );
    for (const path of gone) this.followed.note(path, undefined);
    if (gone.length > 0) this.#refresh();
  }

  /** VS Code gives the new lines the line ends of their file. */
  #editFor(findings: readonly Finding[]): vscode.WorkspaceEdit {
    const edit = new vscode.WorkspaceEdit();
    for (const { path, before, after } of this.followed.replacementsFor(findings)) {
      const lines = after.split(/(?<=\n)/);
      for (const { from, to, newFrom, newTo } of findEdits(before.split(/(?<=\n)/), lines))
        edit.replace(uriOfKey(path), new vscode.Range(from, 0, to, 0), lines.slice(newFrom, newTo).join(''));
    }
    return edit;
  }

  #underline(): void {
    const { report, state, applied } = this.followed;
    const byFile = new Map<string, vscode.Diagnostic[]>();
    for (const remark of state === 'stale'
      ? []
      : [...report.findings.filter((each) => !applied.includes(each)), ...report.notJudged]) {
      const spot = this.followed.spotOf(remark);
      if (spot === undefined) continue;
      const severity = report.notJudged.includes(remark)
        ? vscode.DiagnosticSeverity.Information
        : vscode.DiagnosticSeverity.Warning;
      const diagnostic = new vscode.Diagnostic(
        new vscode.Range(spot.line, spot.start, spot.line, spot.end),
        this.#messageOf(remark),
        severity,
      );
      byFile.set(spot.path, [
        ...(byFile.get(spot.path) ?? []),
        Object.assign(diagnostic, { source: SOURCE, code: remark.cause }),
      ]);
    }
    this.#diagnostics.clear();
    for (const [path, diagnostics] of byFile) this.#diagnostics.set(uriOfKey(path), diagnostics);
  }

  #messageOf(remark: Remark): string {
    const { what, scenarios, because } = remark;
    if (remark.isOfChange) return `${because}.`;
    return `${this.followed.report.notJudged.includes(remark) ? 'Open question: ' : ''}${what} (${scenarios.join(', ')}), because ${because}.`;
  }
}
