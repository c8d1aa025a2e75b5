// Keeps the newest rejected Apply for the card and the quick fix, until its file changes, another Apply follows, or the cluster is replaced.
import { vscode } from '../vscode.ts';
import type { Remedy } from '../../lab-cluster/base/text/remedy.ts';
import type { RejectedApply } from '../../webview/protocol.ts';
import { remedyAction, remedyDocuments } from '../editor/remedy-action.ts';
import { Emitter } from '../lab/emitter.ts';
import type { LabClient } from '../lab/lab-client.ts';
import type { ClusterView } from './cluster-view.ts';

interface Rejection extends Pick<RejectedApply, 'sentence' | 'source' | 'remedy'> {
  /** The line counts from 1. */
  readonly place?: { readonly uri: vscode.Uri; readonly line: number } | undefined;
  /** The text of its notification. */
  readonly message: string;
  /** Applies the same files as they are then. */
  readonly again: () => unknown;
}

export class Rejections implements vscode.Disposable {
  readonly #lab: LabClient;
  readonly #view: ClusterView;
  readonly #outdated = new Emitter<string>();
  readonly #subscriptions: vscode.Disposable;
  #newest: (Rejection & Pick<RejectedApply, 'after' | 'isEdited'>) | undefined;

  /** Fires with the text of a notification whose cause is gone. VS Code hides a warning by itself, and the page needs this. */
  readonly onOutdated = this.#outdated.event;

  constructor(lab: LabClient, view: ClusterView) {
    [this.#lab, this.#view] = [lab, view];
    this.#subscriptions = vscode.Disposable.from(
      lab.onOtherHistory(() => this.clear()),
      view.onApplyAgain(() => void this.#newest?.again()),
      vscode.workspace.onDidChangeTextDocument(({ document, contentChanges }) => contentChanges.length > 0 && this.#noteEdit(document)),
      vscode.languages.registerCodeActionsProvider(remedyDocuments, this, { providedCodeActionKinds: [vscode.CodeActionKind.QuickFix] }),
    );
  }

  /** Call this before the notification appears. */
  async show(rejection: Rejection): Promise<void> {
    const [action] = this.#lab.isRunning ? await this.#lab.call('episodes', { limit: 1 }).catch(() => []) : [];
    // In a drill or an exam, the repair is the learner's task.
    const remedy = this.#view.hidesCauses || this.#lab.hasExam ? undefined : rejection.remedy;
    this.clear();
    this.#newest = { ...rejection, remedy, after: action?.root ?? 0, isEdited: false };
    this.#post();
  }

  clear(): void {
    if (this.#newest === undefined) return;
    this.#outdated.fire(this.#newest.message);
    this.#newest = undefined;
    this.#post();
  }

  /** Repeats the Apply if it has waited for this remedy. */
  async continueAfter({ label }: Remedy): Promise<void> {
    if (this.#newest?.remedy?.label === label) await this.#newest.again();
  }

  provideCodeActions({ uri }: vscode.TextDocument, range: vscode.Range, { diagnostics }: vscode.CodeActionContext): vscode.CodeAction[] {
    const { place, remedy } = this.#newest ?? {};
    if (remedy === undefined || place === undefined || String(place.uri) !== String(uri)) return [];
    return range.start.line < place.line && place.line <= range.end.line + 1 ? [remedyAction(remedy, diagnostics)] : [];
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  #noteEdit({ uri }: vscode.TextDocument): void {
    if (this.#newest?.isEdited !== false || String(this.#newest.place?.uri) !== String(uri)) return;
    this.#outdated.fire(this.#newest.message);
    this.#newest = { ...this.#newest, isEdited: true, remedy: undefined };
    this.#post();
  }

  #post(): void {
    if (this.#newest === undefined) return this.#view.noteRejection(undefined);
    const { sentence, source, place, remedy, after, isEdited } = this.#newest;
    this.#view.noteRejection({ sentence, source, line: place?.line, remedy, after, isEdited });
  }
}
