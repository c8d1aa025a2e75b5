// Keeps the draft in the cluster view up to date: what the open manifests would change, or the files that the user has
// chosen with Preview Application. It works only while the view is visible, and only asks the cluster for dry runs.
import type { TextForecast } from '../../lab-cluster/index.ts';
import type { Diagram } from '../../lab-cluster/pictures/diagram-types.ts';
import type { Draft } from '../../lab-cluster/pictures/draft/draft-types.ts';
import { looksIn } from '../../lab-cluster/pictures/legend/looks.ts';
import type { DraftAction } from '../../webview/protocol.ts';
import { needsCourse } from '../activity/activity.ts';
import type { App } from '../app.ts';
import { editOf } from '../editor/diagnostics.ts';
import { ForecastCache } from '../editor/lenses/forecast-cache.ts';
import type { PreviewAnswer } from '../editor/manifest-protocol.ts';
import type { Subscription } from '../lab/emitter.ts';
import { textOf } from '../lab/errors.ts';
import { throttle } from '../lab/throttle.ts';
import { showError } from '../notifications.ts';
import { vscode } from '../vscode.ts';
import { showLine } from '../window/show-line.ts';
import { fixOf } from './draft-fixes.ts';
import { type ComparedDraft, compareDraft } from './draft-forecast.ts';
import type { DraftSource } from './draft-source.ts';
import { filesSource, openManifests } from './files-source.ts';

/** A busy cluster changes the forecast all the time. The draft follows it this often. */
const followMs = 500;
/** Until the cluster answers, the last draft stays. */
const forecastWaitMs = 30_000;

interface Drawn {
  readonly source: DraftSource;
  readonly answer: PreviewAnswer;
  /** The names of the files that differ from the cluster. */
  readonly changed: readonly string[];
}

export class Drafts implements vscode.Disposable {
  readonly #app: App;
  readonly #later = throttle(followMs, () => this.#draw());
  readonly #caches: Readonly<Record<'each' | 'together', ForecastCache<TextForecast>>>;
  readonly #subscriptions: vscode.Disposable;
  /** What Preview Application has chosen. It takes the place of the open manifests. */
  #requested: { readonly source: DraftSource; readonly changes: Subscription | undefined } | undefined;
  /** It exists while there is something to draw. */
  #following: Subscription | undefined;
  #drawn: Drawn | undefined;
  #typedIn: vscode.TextDocument | undefined;
  #open = '';
  /** What the user has done since the last draft was drawn. */
  #lastAction: 'typed' | 'opened' | undefined;
  /** The cluster's workloads, as of its newest action. */
  #looks: { readonly newest: unknown; readonly diagram: Diagram } | undefined;
  #isDrawing = false;
  #isOutdated = false;
  #isApplying = false;
  #lastError = '';

  constructor(app: App) {
    this.#app = app;
    const { clusterView, manifests, secrecy, lab } = app;
    const cache = () => new ForecastCache<TextForecast>(app, this.#later, { waitMs: forecastWaitMs });
    const update = (): void => this.#update();
    this.#caches = { each: cache(), together: cache() };
    this.#subscriptions = vscode.Disposable.from(
      ...Object.values(this.#caches),
      this.#later,
      clusterView.panel.onLoad(update),
      clusterView.panel.onLeave(update),
      clusterView.panel.onClose(() => this.endPreview()),
      clusterView.onOtherSubject(() => this.endPreview()),
      secrecy.onHide('draft', () => this.endPreview()),
      secrecy.onChange(update),
      lab.onOtherHistory(() => (this.#looks = undefined)),
      manifests.onDidRead(update),
      manifests.onDidClose(update),
      vscode.window.onDidChangeVisibleTextEditors(update),
      vscode.workspace.onDidSaveTextDocument(update),
      vscode.workspace.onDidChangeTextDocument((event) => this.#noteEdit(event)),
    );
  }

  /** Draws these files until the user applies them, or turns to something else. */
  preview(source: DraftSource): void {
    this.#app.clusterView.showTab('Application');
    this.#requested = { source, changes: source.onChange?.(() => this.#draw()) };
    this.#lastAction = 'typed';
    this.#update();
    this.#draw();
  }

  endPreview(): void {
    if (this.#requested === undefined) return;
    this.#requested.changes?.dispose();
    this.#requested = undefined;
    this.#clear();
    this.#update();
    this.#draw();
  }

  async act(action: DraftAction): Promise<unknown> {
    if (action.type === 'close') return this.endPreview();
    if (this.#drawn === undefined) return;
    const { source, answer, changed } = this.#drawn;
    const uriOf = (name = ''): vscode.Uri | undefined =>
      Object.hasOwn(answer.uris, name) ? vscode.Uri.parse(answer.uris[name] as string) : undefined;
    switch (action.type) {
      case 'apply':
        return this.#apply(
          source,
          looksIn(answer.preview.diagram),
          changed.length === 1 ? uriOf(changed[0]) : undefined,
        );
      case 'whatIf':
        return this.#tryOnCopy(changed.flatMap((name) => uriOf(name) ?? []));
      case 'open': {
        const uri = uriOf(action.file);
        return uri && showLine(uri, action.line, await this.#app.columns.forFiles());
      }
      case 'fix': {
        const problem = answer.preview.diagram.problems.find(({ key }) => key === action.problem);
        const found = problem && fixOf(this.#app, answer, problem);
        return found && vscode.workspace.applyEdit(editOf(found.document, found.fix.changes));
      }
    }
  }

  dispose(): void {
    this.#requested?.changes?.dispose();
    this.#following?.dispose();
    this.#following = undefined;
    this.#subscriptions.dispose();
  }

  /** A second click while the cluster starts would apply everything twice. */
  async #apply(source: DraftSource, ...given: Parameters<DraftSource['apply']>): Promise<void> {
    if (this.#isApplying) return;
    this.#isApplying = true;
    try {
      if ((await source.apply(...given)) && source === this.#requested?.source) this.endPreview();
    } catch (error) {
      void showError(`Apply: ${textOf(error)}`);
    } finally {
      this.#isApplying = false;
    }
  }

  async #tryOnCopy(uris: readonly vscode.Uri[]): Promise<void> {
    const { clusterView, namespaces } = this.#app;
    const documents = await Promise.all(uris.map((uri) => vscode.workspace.openTextDocument(uri)));
    for (const document of documents) clusterView.triedFiles.follow(document);
    const files = documents.map((document) => ({
      name: document.uri.path.replace(/.*\//, ''),
      text: document.getText(),
      uri: String(document.uri),
    }));
    if (files.length > 0) clusterView.tryEdit({ files, namespace: namespaces.of(uris[0]) });
  }

  #noteEdit({ document, contentChanges }: vscode.TextDocumentChangeEvent): void {
    const { manifests, sources } = this.#app;
    const isPlain = manifests.hasManifests(document) && !sources.claims(document);
    if (contentChanges.length === 0 || !(isPlain || sources.claims(document))) return;
    this.#lastAction = 'typed';
    if (!isPlain) return;
    this.#typedIn = document;
    const drawn = this.#drawn;
    const isElsewhere = drawn !== undefined && !Object.values(drawn.answer.uris).includes(String(document.uri));
    if (isElsewhere && drawn.source === this.#requested?.source) this.endPreview();
  }

  /** Undefined while there is nothing to draw. */
  #source(): DraftSource | undefined {
    const app = this.#app;
    if (!app.secrecy.shown('draft', app.clusterView.panel.isLoaded)) return undefined;
    if (this.#requested !== undefined) return this.#requested.source;
    const documents = openManifests(app, this.#typedIn);
    // The folder of a lesson also has the files of later tasks.
    const extent = needsCourse(app.activities.current) ? 'alone' : 'related';
    return documents.length === 0 ? undefined : filesSource(app, documents, extent);
  }

  /** Starts or stops following the files. An edit needs no drawing here, because its warnings bring one. */
  #update(): void {
    if (this.#source() === undefined) {
      const wasFollowing = this.#following !== undefined;
      this.#following?.dispose();
      this.#following = undefined;
      if (wasFollowing) this.#clear();
      return;
    }
    this.#following ??= this.#app.warnings.keepCurrent(() => this.#draw());
    const open = openManifests(this.#app, undefined).map(({ uri }) => String(uri));
    if (open.join() === this.#open) return;
    if (open.some((uri) => !this.#open.includes(uri))) this.#lastAction ??= 'opened';
    this.#open = open.join();
    this.#draw();
  }

  #clear(): void {
    this.#drawn = undefined;
    this.#app.clusterView.state.set({ draft: undefined });
  }

  #draw(): void {
    this.#isOutdated = this.#isDrawing;
    const source = this.#following && this.#source();
    if (this.#isDrawing || source === undefined) return;
    this.#isDrawing = true;
    const isRequested = source === this.#requested?.source;
    void this.#drawFrom(source)
      .catch((error: unknown) => {
        // The next edit tries again.
        const text = `The draft could not be drawn: ${textOf(error)}`;
        if (text !== this.#lastError && this.#following !== undefined)
          void (isRequested ? showError(text) : this.#app.log(text));
        this.#lastError = text;
      })
      .finally(() => {
        this.#isDrawing = false;
        if (this.#isOutdated) this.#draw();
      });
  }

  async #drawFrom(source: DraftSource): Promise<void> {
    const { lab, warnings } = this.#app;
    const requested = this.#requested;
    const answer = await source.draw(await this.#takenLooks());
    if (answer === null) return warnings.sendAgain();
    const canCompare = lab.isRunning && answer.documents !== undefined && source.document !== undefined;
    const compared = canCompare ? await this.#compare(answer, source.document) : undefined;
    const isLeft = this.#following === undefined || requested !== this.#requested;
    if (isLeft || (canCompare && compared === undefined)) return;
    // The worker knows only some kinds of the cluster's objects, so it may have added a file that changes one.
    if (source.leaveOut?.(compared?.changing.flatMap((name) => answer.uris[name] ?? []) ?? []))
      return this.#drawFrom(source);
    const { preview, documents, hasError = false } = answer;
    this.#drawn = { source, answer, changed: compared?.files ?? (documents === undefined ? [] : preview.files) };
    const isShown = requested !== undefined || hasError || (compared?.hasEdits ?? preview.objectCount > 0);
    const fixes = preview.diagram.problems.flatMap((problem) => {
      const title = documents && fixOf(this.#app, answer, problem)?.fix.title;
      return title === undefined ? [] : [[problem.key, title] as const];
    });
    const draft: Draft = {
      ...preview,
      fixes: Object.fromEntries(fixes),
      ...(compared && { forecast: compared.forecast }),
      ...(requested && { isRequested: true }),
      ...(hasError && { hasError, notice: this.#errorText(answer) ?? preview.notice ?? '' }),
    };
    this.#show(isShown ? draft : undefined);
  }

  /** The first error in the file in which the user types, if the draft has that file. */
  #errorText({ uris }: PreviewAnswer): string | undefined {
    const uri = this.#typedIn?.uri;
    const file = Object.keys(uris).find((name) => uris[name] === String(uri));
    if (uri === undefined || file === undefined) return undefined;
    const error = vscode.languages
      .getDiagnostics(uri)
      .find(({ source, severity }) => source === 'kubelab' && severity === vscode.DiagnosticSeverity.Error);
    if (error === undefined) return undefined;
    const place = `${file}, line ${error.range.start.line + 1}`;
    return `${place}: ${error.message.replace(/\.?$/, '.')} The picture shows the last valid version.`;
  }

  /** Only the user's own change gives the card to the draft. */
  #show(draft: Draft | undefined): void {
    const { state } = this.#app.clusterView;
    const isChanged = JSON.stringify(draft) !== JSON.stringify(state.current.draft);
    const isNews = draft !== undefined && isChanged && this.#lastAction !== undefined;
    const count = (state.current.draftNews?.count ?? 0) + 1;
    state.set({ draft, ...(isNews && { draftNews: { count, isTyped: this.#lastAction === 'typed' } }) });
    // The text may have changed again while this draft was drawn.
    const isCurrent = this.#typedIn === undefined || this.#app.manifests.of(this.#typedIn) !== undefined;
    if (!this.#isOutdated && (isCurrent || this.#typedIn?.isClosed)) this.#lastAction = undefined;
  }

  #compare(answer: PreviewAnswer, document: vscode.TextDocument): Promise<ComparedDraft | undefined> {
    const { lab, namespaces } = this.#app;
    const namespace = namespaces.of(document.uri);
    const from = (cache: ForecastCache<TextForecast>) => (keys: readonly string[]) =>
      cache.of(document, keys, (texts) => lab.call('forecastTexts', { texts, namespace }));
    return compareDraft(answer, { each: from(this.#caches.each), together: from(this.#caches.together) });
  }

  /** A planned workload must not get the colour and the letter of a running one. */
  async #takenLooks(): Promise<Diagram | undefined> {
    const { lab } = this.#app;
    if (!lab.isRunning) return (this.#looks = undefined);
    const newest = lab.state?.newest;
    if (this.#looks !== undefined && this.#looks.newest === newest) return this.#looks.diagram;
    // The cluster may end meanwhile.
    const whole = (await lab.call('application', {}).catch(() => undefined))?.diagram;
    if (whole === undefined) return undefined;
    const cards = whole.cards.flatMap(({ workload, ...card }) => (workload === undefined ? [] : [card]));
    this.#looks = { newest, diagram: { ...whole, cards, lines: [], problems: [] } };
    return this.#looks.diagram;
  }
}
