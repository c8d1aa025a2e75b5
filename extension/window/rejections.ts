// Keeps the newest rejected Apply for the card and the quick fix, until its file changes, another Apply follows, or the
// cluster is replaced.
import type { Secrecy } from '../activity/secrecy.ts';
import { vscode } from '../vscode.ts';
import type { Remedy } from '../../lab-cluster/base/text/remedy.ts';
import type { RejectedApply } from '../../webview/protocol.ts';
import { FORCE_CONFLICTS } from '../editor/refusals.ts';
import { remedyAction, remedyDocuments } from '../editor/remedy-action.ts';
import { Emitter } from '../lab/emitter.ts';
import type { LabClient } from '../lab/lab-client.ts';
import { notificationText } from '../notifications.ts';
import type { ClusterView } from '../cluster-panel/cluster-view.ts';
import type { Columns } from '../layout/editor-columns.ts';
import { showLine } from './show-line.ts';
import type { ActionMark } from '../../lab-cluster/index.ts';

interface Rejection extends Pick<RejectedApply, 'sentence' | 'source' | 'remedy' | 'acceptedCount'> {
  /** The line counts from 1. */
  readonly place?: { readonly uri: vscode.Uri; readonly line: number } | undefined;
  /** The text of its notification. */
  readonly message: string;
  /** Applies the same files as they are then. */
  readonly again: () => unknown;
}

interface Editor {
  readonly columns: Columns;
  readonly secrecy: Secrecy;
  showLog(): void;
}

export class Rejections implements vscode.Disposable {
  /** True during an Upgrade that the user has allowed to take over the fields of other clients. */
  forcesConflicts = false;
  /** The repair that is repeating an Apply. Both are one action. */
  repair: ActionMark | undefined;
  readonly #lab: LabClient;
  readonly #view: ClusterView;
  readonly #editor: Editor;
  readonly #outdated = new Emitter<string>();
  readonly #subscriptions: vscode.Disposable;
  #newest: (Rejection & Pick<RejectedApply, 'after' | 'isEdited'>) | undefined;

  /**
   * Fires with the text of a notification whose cause is gone. VS Code hides a warning by itself, and the page needs
   * this.
   */
  readonly onOutdated = this.#outdated.event;

  constructor(lab: LabClient, view: ClusterView, editor: Editor) {
    [this.#lab, this.#view, this.#editor] = [lab, view, editor];
    this.#subscriptions = vscode.Disposable.from(
      lab.onOtherHistory(() => this.clear()),
      vscode.workspace.onDidChangeTextDocument(
        ({ document, contentChanges }) => contentChanges.length > 0 && this.#noteEdit(document),
      ),
      vscode.languages.registerCodeActionsProvider(remedyDocuments, this, {
        providedCodeActionKinds: [vscode.CodeActionKind.QuickFix],
      }),
    );
  }

  /** Returns whether the user sees it on the card. Otherwise the caller shows the notification. */
  async show(rejection: Rejection): Promise<boolean> {
    const [action] = this.#lab.isRunning ? await this.#lab.call('episodes', { limit: 1 }).catch(() => []) : [];
    const remedy = needsEdit(rejection) ? undefined : this.#editor.secrecy.shown('remedy', rejection.remedy);
    this.clear();
    this.#newest = { ...rejection, remedy, after: action?.root ?? 0, isEdited: false };
    this.#post();
    return this.#view.showsLiveCard;
  }

  clear(): void {
    if (this.#newest === undefined) return;
    this.#outdated.fire(notificationText(this.#newest.message));
    this.#newest = undefined;
    this.#post();
  }

  /** Repeats the Apply if it has waited for this remedy. */
  async continueAfter({ label }: Remedy, repair: ActionMark): Promise<void> {
    if (this.#newest?.remedy?.label !== label) return;
    this.forcesConflicts = this.#newest.remedy === FORCE_CONFLICTS;
    this.repair = repair;
    try {
      await this.#newest.again();
    } finally {
      this.forcesConflicts = false;
      this.repair = undefined;
    }
  }

  provideCodeActions(
    { uri }: vscode.TextDocument,
    range: vscode.Range,
    { diagnostics }: vscode.CodeActionContext,
  ): vscode.CodeAction[] {
    const { place, remedy } = this.#newest ?? {};
    if (remedy === undefined || place === undefined || String(place.uri) !== String(uri)) return [];
    return range.start.line < place.line && place.line <= range.end.line + 1 ? [remedyAction(remedy, diagnostics)] : [];
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  /** Repeats the rejected Apply. */
  async applyAgain(): Promise<void> {
    await this.#newest?.again();
  }

  /** Opens the rejected line. Without one, it shows the output. */
  async open(): Promise<void> {
    const { place } = this.#newest ?? {};
    if (place === undefined) return this.#editor.showLog();
    await showLine(place.uri, place.line, await this.#editor.columns.forFiles());
  }

  #noteEdit({ uri }: vscode.TextDocument): void {
    if (this.#newest?.isEdited !== false || String(this.#newest.place?.uri) !== String(uri)) return;
    this.#outdated.fire(notificationText(this.#newest.message));
    this.#newest = { ...this.#newest, isEdited: true, remedy: undefined };
    this.#post();
  }

  #post(): void {
    if (this.#newest === undefined) return this.#view.state.set({ rejection: undefined });
    const { sentence, source, place, remedy, acceptedCount, after, isEdited } = this.#newest;
    const rejection = { sentence, source, line: place?.line, remedy, acceptedCount, after, isEdited };
    this.#view.state.set({ rejection });
  }
}

/** No patch in the cluster helps if the editor has found an error in the file without asking the server. */
function needsEdit({ remedy, place }: Rejection): boolean {
  if (place === undefined || remedy?.steps.some((step) => step.do === 'patch') !== true) return false;
  return vscode.languages
    .getDiagnostics(place.uri)
    .some(({ source, severity }) => source === 'kubelab' && severity === vscode.DiagnosticSeverity.Error);
}
