// Puts the problems of the cluster into VS Code's list: on the line of the applied file that has the faulty value, or
// else on the object's YAML.
import { vscode } from '../vscode.ts';
import type { ProblemRow } from '../../lab-cluster/index.ts';
import { blamedField } from '../../lab-cluster/pictures/counted-problems.ts';
import { isNamedBy } from '../../lab-cluster/pictures/result-problems.ts';
import { parseRef } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { ManifestClient } from '../editor/manifest-client.ts';
import type { Manifests } from '../editor/manifests.ts';
import type { ClusterVerdicts } from '../kube/cluster-verdicts.ts';
import { problemLines } from '../kube/verdict-texts.ts';
import { throttle } from '../lab/throttle.ts';
import { type FaultyLines, faultyField } from '../../webview/protocol.ts';
import type { ClusterView } from '../cluster-panel/cluster-view.ts';
import { type ObjectDocuments, yamlUri } from './object-documents.ts';
import type { Remedy } from '../../lab-cluster/base/text/remedy.ts';
import { remedyAction, remedyDocuments } from '../editor/remedy-action.ts';
import type { AppliedFileIndex } from './applied-file-index.ts';

/** Each costs a search in a text. The tree and the view count all problems. */
const maxListed = 100;
const updateMs = 500;

interface Sources {
  readonly verdicts: ClusterVerdicts;
  readonly reader: ManifestClient;
  readonly manifests: Manifests;
  readonly documents: ObjectDocuments;
  readonly clusterView: ClusterView;
  readonly appliedFiles: AppliedFileIndex;
}

interface Place {
  readonly uri: vscode.Uri;
  readonly range: vscode.Range;
  readonly isInFile: boolean;
  /** The name of the file, if the fields of the object are in several. */
  readonly name?: string | undefined;
  /** The editor warns of the same mistake in this manifest. */
  readonly isWarned: boolean;
  /** Why the file is not marked, although the object comes from one. */
  readonly note?: string | undefined;
}

export class ProblemList implements vscode.Disposable {
  readonly #sources: Sources;
  readonly #collection = vscode.languages.createDiagnosticCollection('kubelab-cluster');
  readonly #update = throttle(updateMs, () => void this.#show());
  readonly #subscriptions: vscode.Disposable;
  /** Grows with each update, so that a slow one does not replace a newer one. */
  #version = 0;
  #remedies: readonly (Place & { readonly remedy: Remedy })[] = [];

  constructor(sources: Sources) {
    this.#sources = sources;
    const { verdicts, manifests, clusterView, appliedFiles } = sources;
    const follow = (uri: vscode.Uri): void => {
      if (
        [...verdicts.problems, ...verdicts.reminders].some(
          (row) => appliedFiles.sourceOf(blamedField(row).object)?.uri.toString() === uri.toString(),
        )
      )
        this.#update();
    };
    this.#subscriptions = vscode.Disposable.from(
      verdicts.onChange(() => this.#update()),
      manifests.onDidRead(({ document }) => follow(document.uri)),
      manifests.onDidWarn(({ document }) => follow(document.uri)),
      manifests.onDidClose(follow),
      clusterView.results.onChange(() => verdicts.problems.length > 0 && this.#update()),
      vscode.languages.registerCodeActionsProvider(remedyDocuments, this, {
        providedCodeActionKinds: [vscode.CodeActionKind.QuickFix],
      }),
      appliedFiles.onChange(() => verdicts.problems.length > 0 && this.#update()),
    );
  }

  provideCodeActions(
    { uri }: vscode.TextDocument,
    { start, end }: vscode.Range,
    context: vscode.CodeActionContext,
  ): vscode.CodeAction[] {
    return this.#remedies
      .filter(
        ({ uri: own, range }) =>
          String(own) === String(uri) && range.start.line <= end.line && start.line <= range.end.line,
      )
      .map(({ remedy }) => remedyAction(remedy, context.diagnostics));
  }

  dispose(): void {
    this.#version++;
    this.#update.dispose();
    vscode.Disposable.from(this.#subscriptions, this.#collection).dispose();
  }

  async #show(): Promise<void> {
    const version = ++this.#version;
    const { problems: broken, reminders } = this.#sources.verdicts;
    const problems = [...broken, ...reminders].slice(0, maxListed);
    const places = await Promise.all(problems.map((problem) => this.#placeOf({ ...problem, ...blamedField(problem) })));
    if (version !== this.#version) return;
    this.#remedies = problems.flatMap(({ remedy }, index) =>
      remedy && places[index] ? [{ ...places[index], remedy }] : [],
    );
    const files = new Map<string, { readonly uri: vscode.Uri; readonly diagnostics: vscode.Diagnostic[] }>();
    const { state, isOutdated } = this.#sources.clusterView.results.result ?? {};
    // The result of a folder has put these into the list already.
    const findings =
      state?.type === 'done' && !isOutdated ? state.result.findings.filter((each) => each.places.length > 0) : [];
    const lines: Record<string, FaultyLines[string]> = {};
    for (const [index, problem] of problems.entries()) {
      const place = places[index];
      const line = (place?.range.start.line ?? 0) + 1;
      if (place?.isInFile === true)
        lines[faultyField(problem)] = place.name === undefined ? line : { file: place.name, line };
      if (place === undefined || place.isWarned || isNamedBy(findings, problem)) continue;
      const file = files.get(place.uri.toString()) ?? { uri: place.uri, diagnostics: [] };
      files.set(place.uri.toString(), file);
      file.diagnostics.push(diagnosticOf(problem, place, index < broken.length ? 'Error' : 'Information'));
    }
    this.#collection.clear();
    for (const { uri, diagnostics } of files.values()) this.#collection.set(uri, diagnostics);
    this.#sources.clusterView.state.set({ faultyLines: lines });
  }

  /** The file may be gone, and the cluster may end meanwhile. */
  async #placeOf(problem: ProblemRow): Promise<Place | undefined> {
    const note = await this.#clusterChangeNote(problem).catch(() => undefined);
    const inFile = note === undefined ? await this.#inFile(problem).catch(() => undefined) : undefined;
    const place = inFile ?? (await this.#inYaml(problem).catch(() => undefined));
    return place && { ...place, note };
  }

  /** Undefined unless the file is right, and a command has changed the field in the cluster. */
  async #clusterChangeNote({ object, path, since }: ProblemRow): Promise<string | undefined> {
    const { places } = this.#sources.appliedFiles;
    const edited = since?.object === object ? since.fields : [];
    for (const field of [...edited, path])
      if (await places.isRestoredByApply({ object, path: field }))
        return `This was changed in the cluster, not in your file. ${since ? 'Apply repairs it' : 'Apply sets it back'}.`;
    const [first] = edited;
    const isAdded = first !== undefined && since?.isAddition === true && (await places.lacks({ object, path: first }));
    return isAdded ? 'This was added in the cluster, not in your file.' : undefined;
  }

  async #inFile(problem: ProblemRow): Promise<Place | undefined> {
    const found = await this.#sources.appliedFiles.places.find(problem, 'locate');
    if (found === undefined) return undefined;
    const { uri, text, manifest, field, name } = found;
    // A warning that says "May fail" does not tell that it has failed.
    const isWarned =
      problem.note === undefined && hasWarning(uri, problem.mistake, rangeIn(text, manifest.start, manifest.end));
    return {
      uri,
      name,
      range: rangeIn(text, manifest.start + field.start, manifest.start + field.end),
      isInFile: true,
      isWarned,
    };
  }

  async #inYaml({ object, path }: ProblemRow): Promise<Place | undefined> {
    const ref = parseRef(object);
    if (ref === undefined) return undefined;
    const uri = yamlUri(ref);
    const text = await this.#sources.documents.textAt(uri);
    const { start, end } = await this.#sources.reader.call('locate', { text, path });
    return { uri, range: rangeIn(text, start, end), isInFile: false, isWarned: false };
  }
}

/** Reads the diagnostics, because they stay while the user types, unlike the reading of the text. */
function hasWarning(uri: vscode.Uri, mistake: string, manifest: vscode.Range): boolean {
  return vscode.languages
    .getDiagnostics(uri)
    .some(
      ({ source, code, range }) =>
        source === 'kubelab' && typeof code === 'object' && code.value === mistake && manifest.contains(range.start),
    );
}

function rangeIn(text: string, start: number, end: number): vscode.Range {
  const positionAt = (offset: number): vscode.Position => {
    const lines = text.slice(0, offset).split('\n');
    return new vscode.Position(lines.length - 1, lines.at(-1)?.length ?? 0);
  };
  return new vscode.Range(positionAt(start), positionAt(end));
}

function diagnosticOf(
  problem: ProblemRow,
  { range, note }: Place,
  severity: 'Error' | 'Information',
): vscode.Diagnostic {
  const message = ['In the cluster,', ...problemLines(problem), ...(note === undefined ? [] : [note])].join(' ');
  const diagnostic = new vscode.Diagnostic(range, message, vscode.DiagnosticSeverity[severity]);
  diagnostic.source = 'kubelab cluster';
  diagnostic.code = (problem.note && problem.cause?.name) ?? problem.mistake;
  return diagnostic;
}
