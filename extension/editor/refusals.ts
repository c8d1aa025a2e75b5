// Underlines the fields that the API server rejected, until the manifest is edited, closed or sent again, or the
// cluster is replaced.
import { vscode } from '../vscode.ts';
import type { Status } from '../../lab-cluster/index.ts';
import type { Outcome } from '../../lab-cluster/clients/kubectl/apply.ts';
import { pluralOfKind } from '../kube/resources.ts';
import type { ManifestClient } from './manifest-client.ts';
import type { ManifestOutline, Problem } from '../../lab-cluster/manifests/validation/manifest-types.ts';
import type { Manifests } from './manifests.ts';
import { explainedDiagnostic } from './original-texts.ts';
import { namespaceRemedy, type Remedy } from '../../lab-cluster/base/text/remedy.ts';
import { isImmutable } from '../../lab-cluster/base/text/immutable-field.ts';
import type { LabClient } from '../lab/lab-client.ts';

const SERVER = 'kubelab API server';
const WORKLOADS = new Set(['deployments', 'statefulsets', 'daemonsets', 'replicasets']);

export interface UnderlinedError {
  readonly sentence: string;
  readonly uri: vscode.Uri;
  /** Counted from 1. */
  readonly line: number;
}

export class Refusals implements vscode.Disposable {
  readonly #reader: ManifestClient;
  readonly #manifests: Manifests;
  readonly #collection = vscode.languages.createDiagnosticCollection('kubelab-server');
  readonly #subscriptions: readonly vscode.Disposable[];

  constructor(reader: ManifestClient, manifests: Manifests, lab: LabClient) {
    this.#reader = reader;
    this.#manifests = manifests;
    this.#subscriptions = [
      vscode.workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
        if (contentChanges.length > 0) this.#collection.delete(document.uri);
      }),
      lab.onOtherHistory(() => this.#collection.clear()),
      manifests.onDidClose((uri) => this.#collection.delete(uri)),
    ];
  }

  /**
   * Shows the errors of the newest request instead of earlier ones. Returns true if all errors are underlined in the
   * document.
   */
  async show(document: vscode.TextDocument | undefined, outcomes: readonly Outcome[]): Promise<boolean> {
    if (document === undefined) return false;
    this.#collection.delete(document.uri);
    const { version } = document;
    const found: vscode.Diagnostic[] = [];
    let isComplete = true;
    for (const outcome of outcomes) {
      if (outcome.ok) continue;
      const outline = outcome.status && this.#outlineOf(document, outcome);
      if (outcome.status !== undefined && outline !== undefined)
        found.push(...(await this.#diagnostics(document, outline, outcome.status, lateNamespace(outcome, outcomes))));
      else isComplete = false;
    }
    if (document.version !== version) return false;
    if (found.length > 0) this.#collection.set(document.uri, found);
    revealFirst(document, found.length === 0 && outcomes.some(({ ok }) => !ok) ? ownErrors(document) : found);
    return isComplete;
  }

  /** Shows the error of an update in a document that contains only that object. */
  async showForObject(document: vscode.TextDocument, status: Status): Promise<void> {
    const { version } = document;
    const found = await this.#diagnostics(document, { start: 0, end: document.getText().length }, status);
    if (document.version !== version) return;
    this.#collection.set(document.uri, found);
    revealFirst(document, found);
  }

  dispose(): void {
    vscode.Disposable.from(this.#collection, ...this.#subscriptions).dispose();
  }

  #outlineOf(document: vscode.TextDocument, { ref }: Outcome): ManifestOutline | undefined {
    if (ref === undefined) return undefined;
    const outlines = this.#manifests.of(document)?.documents ?? [];
    return outlines.find(
      ({ apiVersion, kind, name, namespace }) =>
        name === ref.name &&
        (namespace === '' || namespace === ref.namespace) &&
        pluralOfKind(apiVersion, kind) === ref.plural,
    );
  }

  /** `explanation` replaces the usual one. */
  async #diagnostics(
    document: vscode.TextDocument,
    outline: Pick<ManifestOutline, 'start' | 'end'>,
    status: Status,
    explanation?: string,
  ): Promise<readonly vscode.Diagnostic[]> {
    const isInside = ({ range }: vscode.Diagnostic): boolean => {
      const offset = document.offsetAt(range.start);
      return offset >= outline.start && offset <= outline.end;
    };
    if ((isUnreadablePatch(status) || status.reason === 'BadRequest') && ownErrors(document).some(isInside)) return [];
    const text = document.getText().slice(outline.start, outline.end);
    const problems = await this.#reader.call('refused', { text, status });
    // Leave out errors that the editor already underlines itself.
    const own =
      this.#manifests.of(document)?.problems.filter(({ start }) => start >= outline.start && start <= outline.end) ??
      [];
    const known = new Set(own.flatMap(({ original, message }) => (original ?? message).split('\n')));
    return problems
      .filter(({ original, message }) => !(original ?? message).split('\n').some((line) => known.has(line)))
      .map((problem) => diagnosticOf(document, outline.start, { ...problem, ...(explanation && { explanation }) }));
  }
}

/** It has no step of its own: the Upgrade that follows it gets the flag. */
export const FORCE_CONFLICTS: Remedy = { label: 'Upgrade with --force-conflicts', steps: [] };

export function refusalRemedy({ status, ref }: Outcome): Remedy | undefined {
  const { kind, name = '', causes = [] } = status?.details ?? {};
  // In the editor, only helm uses server-side apply.
  if (causes.some(({ reason }) => reason === 'FieldManagerConflict')) return FORCE_CONFLICTS;
  // With any other error, the new object would be rejected too.
  if (ref !== undefined && WORKLOADS.has(ref.plural) && causes.length > 0 && causes.every(isImmutable)) {
    const claims =
      ref.plural === 'statefulsets' ? ' Its claims stay as they are, unless its retention policy deletes them.' : '';
    return {
      label: `Delete ${ref.name} and create it again`,
      steps: [{ do: 'delete', target: ref }],
      warning: `All its pods stop, so it is down until the new ones are ready. Its earlier revisions and the files in its pods are lost.${claims}`,
    };
  }
  // Server-side apply, which Helm 4 uses, keeps the defaults of RollingUpdate. No edit of the file removes them.
  const hasDefaults = causes.some(
    ({ field, reason }) => field === 'spec.strategy.rollingUpdate' && reason === 'FieldValueForbidden',
  );
  if (ref?.plural === 'deployments' && hasDefaults) {
    const patch = { spec: { strategy: { type: 'Recreate', rollingUpdate: null } } };
    return { label: 'Switch to Recreate and apply', steps: [{ do: 'patch', target: ref, patch }] };
  }
  const remedy = status?.reason === 'NotFound' && kind === 'namespaces' ? namespaceRemedy(name) : undefined;
  return remedy && { ...remedy, label: `${remedy.label} and apply` };
}

/** The explanation if the server has missed a namespace that the same Apply created afterwards. */
export function lateNamespace({ status }: Outcome, outcomes: readonly Outcome[]): string | undefined {
  const { kind, name } = status?.details ?? {};
  if (status?.reason !== 'NotFound' || kind !== 'namespaces') return undefined;
  if (!outcomes.some(({ change, ref }) => change === 'created' && ref?.plural === kind && ref.name === name))
    return undefined;
  return `The Namespace \`${name}\` comes after an object that needs it. Move it up, or apply again.`;
}

/** Such an error quotes the whole patch and names no field, so the editor's own error says more. */
export function isUnreadablePatch(status: Status | undefined): boolean {
  // Kubernetes reports a list item without its key as an internal error, with no cause.
  if (status?.code === 500) return status.message?.includes('does not contain declared merge key') === true;
  return status?.details?.causes?.some(({ field }) => field === 'patch') === true;
}

/** The errors that the editor has found without the API server. */
function ownErrors(document: vscode.TextDocument): readonly vscode.Diagnostic[] {
  return errorsFrom('kubelab', document);
}

/** The first error in this part of a document. Its words are plainer than those of the parser or the server. */
export function underlinedError(document: vscode.TextDocument | undefined, sent: string): UnderlinedError | undefined {
  // A single manifest is sent after empty lines, so that its line numbers stay right.
  const text = sent.trimStart();
  const start = document?.getText().indexOf(text) ?? -1;
  if (document === undefined || start < 0) return undefined;
  const part = new vscode.Range(document.positionAt(start), document.positionAt(start + text.length));
  const found = [...ownErrors(document), ...errorsFrom(SERVER, document)].find(({ range }) =>
    part.contains(range.start),
  );
  return found && { sentence: found.message, uri: document.uri, line: found.range.start.line + 1 };
}

function errorsFrom(author: string, { uri }: vscode.TextDocument): readonly vscode.Diagnostic[] {
  return vscode.languages
    .getDiagnostics(uri)
    .filter(({ source, severity }) => source === author && severity === vscode.DiagnosticSeverity.Error);
}

/** Scrolls to the first error, unless it is visible. */
function revealFirst(document: vscode.TextDocument, found: readonly vscode.Diagnostic[]): void {
  const [first] = [...found].sort((a, b) => a.range.start.compareTo(b.range.start));
  if (first === undefined) return;
  for (const editor of vscode.window.visibleTextEditors) {
    if (editor.document === document)
      editor.revealRange(first.range, vscode.TextEditorRevealType.InCenterIfOutsideViewport);
  }
}

function diagnosticOf(document: vscode.TextDocument, shift: number, problem: Problem): vscode.Diagnostic {
  const { start, end } = problem;
  const range = new vscode.Range(document.positionAt(start + shift), document.positionAt(end + shift));
  const diagnostic = explainedDiagnostic(range, problem, vscode.DiagnosticSeverity.Error);
  diagnostic.source = SERVER;
  return diagnostic;
}
