// Keeps the result of the newest Apply Folder with its cluster. It feeds the card and Problems, and notices when the
// files change.
import { host } from '#host';
import type { ProjectRequest } from '../../../lab-cluster/manifests/project/project-types.ts';
import type { ResultFinding } from '../../../lab-cluster/pictures/result-types.ts';
import type { FolderResult, ResultAction } from '../../../webview/protocol.ts';
import { hasPath } from '../../host/places.ts';
import type { LiveStore } from '../../kube/live-store.ts';
import type { LabClient } from '../../lab/lab-client.ts';
import { showWarning } from '../../notifications.ts';
import type { SourceSupport } from '../../sources/source-support.ts';
import { pathOf } from '../../sources/uris.ts';
import type { ClusterView } from '../../cluster-panel/cluster-view.ts';
import type { Columns } from '../../layout/editor-columns.ts';
import { showLine } from '../../window/show-line.ts';
import { vscode } from '../../vscode.ts';
import { applyFix } from './apply-fix.ts';
import { affectedBy, type FilePrints, printOf } from './file-prints.ts';
import { isDeleted, RUNNING_PLURALS } from './is-deleted.ts';
import { ResultDiagnostics } from './result-diagnostics.ts';
import type { SpanId } from '../../../lab-cluster/index.ts';

export interface KeptResult extends Omit<FolderResult, 'isOutdated' | 'isDeleted'> {
  /** Apply again repeats it. */
  readonly request: ProjectRequest;
  readonly prints: FilePrints;
  /** The cluster's revision and time at the end of the Apply. */
  readonly revision: number;
  readonly appliedMs: number;
}

interface Services {
  readonly lab: LabClient;
  readonly store: LiveStore;
  readonly clusterView: ClusterView;
  readonly columns: Columns;
  readonly sources: SourceSupport;
}

const MEMO = 'folderResult';

export class FolderResults implements vscode.Disposable {
  readonly #services: Services;
  readonly #subscriptions: vscode.Disposable;
  #kept: KeptResult | undefined;
  /** The keys of `prints` that differ now. */
  #changed = new Set<string>();
  #isDeleted = false;
  #isOvertaken = false;
  /** Grows with each new result, so that a late answer about an older one is dropped. */
  #basis = 0;
  /** The user's newest action that the result has been compared with. */
  #seenAction: SpanId = 0;
  #isFixing = false;
  /** Both exist only while there is a result. */
  #watching: vscode.Disposable | undefined;
  #diagnostics: ResultDiagnostics | undefined;

  constructor(services: Services) {
    this.#services = services;
    this.#subscriptions = vscode.Disposable.from(
      // A call fails only if the cluster has ended.
      services.lab.onOtherHistory(() => void this.#restore().catch(() => undefined)),
      services.lab.onState(() => void this.#noteNewerChange().catch(() => undefined)),
    );
  }

  get current(): KeptResult | undefined {
    return this.#kept;
  }

  /** A result that is still being checked is not saved, because nothing would finish it after a reload. */
  keep(result: KeptResult | undefined): void {
    // The check of an Apply ends later, and keeps its result once more.
    if (result?.request !== this.#kept?.request || result?.state.type === 'checking') this.#beginBasis(false);
    this.#use(result);
    this.#save();
  }

  dispose(): void {
    this.#kept = undefined;
    this.#stopWatching();
    this.#subscriptions.dispose();
  }

  async #restore(): Promise<void> {
    const { lab } = this.#services;
    if (this.#kept !== undefined) this.#use(undefined);
    if (!lab.isRunning) return;
    const [saved] = (await lab.call('memo', { name: MEMO })) as readonly KeptResult[];
    if (saved === undefined || this.#kept !== undefined) return;
    if (saved.revision <= (lab.state?.revision ?? 0)) {
      this.#beginBasis(saved.isOvertaken === true);
      return this.#use(saved);
    }
    // The cluster has gone back to before the Apply. After an Undo, the questions about the files are still open.
    if (lab.state?.redo === undefined) return this.keep(undefined);
    this.#beginBasis(true);
    this.#use({ ...saved, revision: 0 });
    this.#save();
  }

  #save(): void {
    const result = this.#kept;
    const isSaved = result !== undefined && result.state.type !== 'checking';
    const entries = isSaved ? [{ ...result, isOvertaken: this.#isOvertaken }] : [];
    this.#services.lab.call('memo', { name: MEMO, entries }).catch(() => undefined);
  }

  #beginBasis(isOvertaken: boolean): void {
    this.#basis += 1;
    this.#isOvertaken = isOvertaken;
    this.#seenAction = this.#services.lab.state?.newest ?? 0;
  }

  /** A later change of the cluster puts the result out of date. A request, such as that of Open, doesn't. */
  async #noteNewerChange(): Promise<void> {
    const { lab } = this.#services;
    const seen = this.#seenAction;
    if (this.#kept === undefined || this.#isOvertaken || (lab.state?.newest ?? 0) <= seen) return;
    this.#seenAction = lab.state?.newest ?? 0;
    const basis = this.#basis;
    const actions = await lab.call('actions', { limit: 5 });
    const isChanged = actions
      .filter(({ isIncidental, isRequest }) => !isIncidental && !isRequest)
      .some(({ kind, root }) => kind === 'change' && root > seen);
    if (!isChanged || basis !== this.#basis) return;
    this.#isOvertaken = true;
    this.#publish();
    this.#save();
  }

  #use(result: KeptResult | undefined): void {
    if (result?.prints !== this.#kept?.prints) this.#changed = new Set();
    this.#kept = result;
    if (result === undefined) this.#stopWatching();
    else this.#watching ??= this.#watch();
    this.#publish();
    void this.#compare(Object.keys(result?.prints ?? {}));
  }

  #publish(): void {
    const { clusterView, store } = this.#services;
    if (this.#kept === undefined) return clusterView.results.note(undefined);
    const { title, command, cluster, state } = this.#kept;
    (this.#diagnostics ??= new ResultDiagnostics()).show(
      state.type === 'done' ? state.result.findings : [],
      this.#changed,
    );
    this.#isDeleted = isDeleted(state, store);
    clusterView.results.note({
      title,
      command,
      cluster,
      state,
      isOutdated: this.#changed.size > 0,
      isDeleted: this.#isDeleted,
      isOvertaken: this.#isOvertaken,
    });
  }

  #watch(): vscode.Disposable {
    const note = (uri: vscode.Uri): void =>
      void (hasPath(uri) && this.#compare(affectedBy(pathOf(uri), this.#kept?.prints ?? {})));
    const watcher = vscode.workspace.createFileSystemWatcher('**');
    const { store } = this.#services;
    const noteObjects = (): void =>
      void (this.#kept && isDeleted(this.#kept.state, store) !== this.#isDeleted && this.#publish());
    return vscode.Disposable.from(
      store.hold(...RUNNING_PLURALS.values()),
      store.onChange(noteObjects),
      store.onListed(noteObjects),
      watcher,
      watcher.onDidCreate(note),
      watcher.onDidChange(note),
      watcher.onDidDelete(note),
      vscode.workspace.onDidChangeTextDocument(({ document }) => note(document.uri)),
      vscode.workspace.onDidCloseTextDocument(({ uri }) => note(uri)),
    );
  }

  #stopWatching(): void {
    this.#watching?.dispose();
    this.#diagnostics?.dispose();
    [this.#watching, this.#diagnostics] = [undefined, undefined];
  }

  async #compare(paths: readonly string[]): Promise<void> {
    const prints = this.#kept?.prints;
    const now = await Promise.all(paths.map(printOf));
    if (prints === undefined || prints !== this.#kept?.prints) return;
    const flipped = paths.filter((path, index) => (now[index] !== prints[path]) !== this.#changed.has(path));
    for (const path of flipped) if (!this.#changed.delete(path)) this.#changed.add(path);
    if (flipped.length > 0) this.#publish();
  }

  async follow(action: ResultAction): Promise<void> {
    const { columns, sources } = this.#services;
    if (this.#kept === undefined) return;
    const { request, state } = this.#kept;
    if (action.do === 'applyAgain') return sources.load().applyAgain(request);
    const finding = state.type === 'done' ? state.result.findings[action.finding] : undefined;
    if (action.do === 'showLine') {
      const place = finding?.places[action.place];
      return place && showLine(host.uriOf(place.path), place.line, await columns.forFiles());
    }
    // The second click of a double click must not edit the file again.
    if (finding === undefined || this.#isFixing) return;
    this.#isFixing = true;
    try {
      const isEdited = action.do === 'fix' ? await this.#fix(finding) : await this.#confirm(finding);
      if (isEdited) await sources.load().applyAgain(request);
    } finally {
      this.#isFixing = false;
    }
  }

  async #fix({ fix, places }: ResultFinding): Promise<boolean> {
    if (fix === undefined) return false;
    if (await applyFix(fix, await this.#services.columns.forFiles())) return true;
    void showWarning(`${places[0]?.file} has changed, so the fix no longer fits. Apply the folder again.`);
    return false;
  }

  async #confirm({ need }: ResultFinding): Promise<boolean> {
    if (need !== undefined) await this.#services.sources.load().confirmNeed(need.root, need.key);
    return need !== undefined;
  }
}
