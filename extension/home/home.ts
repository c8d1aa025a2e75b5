// Home, the front page of the course: sends its webview the course and what is known of the learner, and opens the
// addresses that it names.
import { needsCourse } from '../activity/activity.ts';
import { vscode } from '../vscode.ts';
import { findStep, nameOf } from '../../lab-cluster/features/paths/course-index.ts';
import type { Step } from '../../lab-cluster/features/paths/course-types.ts';
import { chosenPath } from '../../lab-cluster/features/paths/path-state.ts';
import type { FromHome, HomeState, ToHome } from '../../webview/home/protocol.ts';
import { isHomePage, isLookUp, type Route, readRoute } from '../../webview/home/routes.ts';
import { toOwn } from '../activity/own-cluster.ts';
import type { Destination, Steps } from '../activity/destination.ts';
import type { MockExams } from '../exams/mock-exams.ts';
import { Emitter } from '../lab/emitter.ts';
import { textOf } from '../lab/errors.ts';
import type { Catalog } from '../lessons/catalog.ts';
import { PagePanel } from '../lessons/page-panel.ts';
import type { ProgressStore } from '../lessons/progress-store.ts';
import type { CourseServices } from '../lessons/services.ts';
import { CourseSearch } from '../manual/course-search.ts';
import { homePageType } from '../window/registry.ts';
import { LeftClusterStore } from './left-cluster.ts';
import { looksLikeCompose } from '../../lab-cluster/manifests/project/compose/compose-files.ts';
import { pasteProblem } from './pasted-text.ts';
import { Reviews } from './review.ts';
import { serveSmallCluster } from './small-cluster.ts';

/** What Home uses of the course. */
export interface HomeParts {
  readonly services: CourseServices;
  readonly catalog: Catalog;
  readonly progress: ProgressStore;
  readonly exams: MockExams;
  /** Undefined if there is no such example. Leave returns to the route `cameFrom`. */
  readonly toExample: (subject: string, task: number, cameFrom?: string) => Promise<Destination | undefined>;
  /** Continues the step if the learner has left it, and else starts it. */
  readonly openStep: (step: Step) => Promise<void>;
  /** The id of the lesson or drill whose cluster runs. */
  readonly runningStep: () => string | undefined;
}

const CAFE_SCREEN = { path: 'project', widthPx: 1200 };

export class Home implements vscode.Disposable {
  readonly panel: PagePanel<ToHome, FromHome>;
  readonly search: CourseSearch;
  readonly #parts: HomeParts;
  readonly #leftCluster: LeftClusterStore;
  readonly #reviews: Reviews;
  readonly #routes = new Emitter<Route>();
  readonly #subscriptions: vscode.Disposable;
  /** All that was posted, for a page that loads later. */
  #posted: ToHome = { route: '#/' };
  #query = '';

  constructor(parts: HomeParts) {
    const { services, catalog, progress } = parts;
    const name = 'Learn Kubernetes';
    this.#parts = parts;
    this.search = new CourseSearch(services, catalog);
    this.panel = new PagePanel(services.extension.extensionUri, {
      type: homePageType,
      name,
      script: 'home.js',
      titleOf: () => name,
    });
    this.#leftCluster = new LeftClusterStore(services.lab, services.extension.workspaceState, parts.runningStep);
    serveSmallCluster(this.panel, services.lab, (line) => services.log(line));
    this.#reviews = new Reviews({
      ...parts,
      post: (review) => this.post({ review }),
      openRoute: (hash) => this.open(hash),
    });
    this.#subscriptions = vscode.Disposable.from(
      this.#reviews,
      this.onRoute((route) => void this.#reviews.show(route)),
      this.#leftCluster,
      this.#leftCluster.onChange(() => this.#update()),
      this.panel.onMessage(
        (message) => void this.#receive(message).catch((error: unknown) => this.post({ notice: textOf(error) })),
      ),
      this.panel.onVisibility(() => this.#followVisibility()),
      services.activities.onMove(() => this.#releaseRoom()),
      parts.exams.panel.onVisibility(() => this.#releaseRoom()),
      catalog.onChange(() => this.#update()),
      progress.onChange(() => this.#update()),
    );
  }

  /** Fires when Home changes to one of its own pages. */
  readonly onRoute = this.#routes.event;

  /** Opens a pasted manifest in a new, unsaved editor, and draws and explains it. The web app replaces this with its own way. */
  openManifest = (content: string): unknown =>
    this.#openPlayground(async () => {
      const document = await vscode.workspace.openTextDocument({ language: 'yaml', content });
      const viewColumn = await this.#parts.services.columns.forFiles();
      await vscode.window.showTextDocument(document, { viewColumn, preview: false });
      await vscode.commands.executeCommand('kubelab.previewApplication', document.uri);
      await vscode.commands.executeCommand('kubelab.explainFile', document.uri, 'on');
    });

  /** Only the web app has a place for the files that a pasted Compose file becomes. */
  openCompose: ((content: string) => unknown) | undefined;

  /** Shows a page of Home, a step, an example, the playground or the manual. An example returns to `cameFrom`. */
  async open(hash = '#/', cameFrom = this.#shownRoute): Promise<unknown> {
    const { services, openStep } = this.#parts;
    const route = readRoute(hash);
    if (route !== undefined && isHomePage(route)) return services.activities.show(() => this.present(hash));
    if (route?.page === 'manual') return vscode.commands.executeCommand('kubelab.openManual', route.place || undefined);
    if (route?.page === 'playground')
      return this.#openPlayground(() => vscode.commands.executeCommand('kubelab.openSample'));
    if (route?.page === 'example') return this.#openExample(hash, route, cameFrom);
    const step = route?.page === 'step' ? await this.#find(route.step) : undefined;
    return step === undefined ? services.activities.show(() => this.#presentMissing(hash)) : openStep(step);
  }

  /** Shows one of Home's own pages at once. Only work that has its turn in the window's queue may call this. */
  async present(hash = '#/', notice: string | null = null): Promise<void> {
    const route = this.#reveal(hash, notice);
    this.#makeRoomFor(route);
    await this.#parts.services.layout().maximiseHome();
  }

  /** The steps of a move that ends on this page of Home. */
  returnTo(hash: string): Steps {
    // Without Home in front, the web app would open its playground.
    if (this.panel.isOpen) this.#reveal(hash, null);
    return { arrange: () => this.present(hash) };
  }

  /** Call this with an address that came from outside. Teachers set homework with a link to a step or to the exams. */
  noteGivenLink(hash: string): void {
    const page = readRoute(hash)?.page;
    if (page === 'step' || page === 'exams') this.#parts.progress.noteClass(true);
  }

  /** A link may come from a stranger, so it asks before it replaces a cluster with unfinished work. */
  async openLink(hash: string, cameFrom = this.#shownRoute): Promise<unknown> {
    const { services, catalog, progress } = this.#parts;
    const route = readRoute(hash);
    const step = route?.page === 'step' ? await this.#find(route.step) : undefined;
    const left = findStep(catalog.index, progress.learner.stopped?.step);
    if (step === undefined || left === undefined || left.id === step.id) return this.open(hash, cameFrom);
    const detail = `You have not finished “${left.title}”. Your finished tasks are kept, but your work on the current one may be lost.`;
    return (await services.confirm({ message: `Open “${step.title}”?`, detail, action: 'Open It' })) && this.open(hash);
  }

  post(change: ToHome): void {
    this.#posted = { ...this.#posted, ...change };
    if (this.panel.hasLoaded) this.panel.post(change);
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  get #shownRoute(): string | undefined {
    return (this.panel.isVisible && this.#posted.route) || undefined;
  }

  get #facts(): Pick<HomeState, 'course' | 'memory'> & ToHome {
    return {
      course: this.#parts.catalog.index,
      memory: this.#parts.progress.learner,
      leftCluster: this.#leftCluster.picture ?? null,
    };
  }

  /** The café's first screen needs three columns to fit without scrolling. */
  #makeRoomFor(route: Route): void {
    const { services, catalog, progress } = this.#parts;
    if (route.page !== 'paths') return;
    const path = route.path ?? chosenPath(catalog.index, progress.learner)?.name;
    if (path === CAFE_SCREEN.path) void services.layout().widenHome(CAFE_SCREEN.widthPx);
  }

  #followVisibility(): void {
    if (this.panel.isVisible) this.#update();
    else this.#releaseRoom();
  }

  /** An activity that starts keeps Home's room until it has its own layout. The first page of an exam takes it over. */
  #releaseRoom(): void {
    const { services, exams } = this.#parts;
    if (!this.panel.isVisible && !exams.showsOwnPage && services.activities.move === undefined)
      void services.layout().releaseHome();
  }

  #update(): void {
    const { course, ...others } = this.#facts;
    if (this.panel.isVisible) this.post({ ...others, ...(course !== this.#posted.course && { course }) });
  }

  #reveal(hash: string, notice: string | null): Route {
    const route = readRoute(hash) ?? { page: 'home' };
    this.post({ ...this.#facts, route: hash, notice });
    // The web app must know the route before Home is revealed.
    this.#routes.fire(route);
    this.panel.reveal(vscode.ViewColumn.One);
    return route;
  }

  #presentMissing(hash: string): Promise<void> {
    return this.present('#/', `This course has nothing at “${hash.slice(0, 100)}”. Search for it under Ask.`);
  }

  #openExample(
    hash: string,
    { subject, task = 0 }: Extract<Route, { page: 'example' }>,
    cameFrom?: string,
  ): Promise<unknown> {
    const { services, toExample } = this.#parts;
    return services.activities.go(async () => {
      const destination = await toExample(subject, task, cameFrom);
      if (destination === undefined) await this.#presentMissing(hash);
      return destination;
    });
  }

  #openPlayground(showFile: () => Thenable<unknown>): Promise<unknown> {
    const { activities, keeper } = this.#parts.services;
    const arrange = async (): Promise<void> => {
      await this.#parts.services.layout().releaseHome();
      await vscode.commands.executeCommand('kubelab.explorer.focus');
      await showFile();
    };
    return activities.go(async (from) => {
      // The file can also open beside a link, a rehearsal or a recording.
      const isInCourse = needsCourse(from) || from.kind === 'check';
      if (!isInCourse) return void (await arrange());
      return { ...(await toOwn(keeper, from)), prepare: () => ({ arrange }) };
    });
  }

  /** A teacher's link also works if the learner's copy of the lessons is in another folder. */
  async #find(id: string): Promise<Step | undefined> {
    const { catalog } = this.#parts;
    if (findStep(catalog.index, id) === undefined) await catalog.scan();
    const isNamed = ({ kind, recordId }: Step): boolean =>
      id.startsWith(`${kind}/`) && recordId.startsWith('workspace/') && nameOf(recordId) === nameOf(id);
    return findStep(catalog.index, id) ?? catalog.index.steps.find(isNamed);
  }

  async #receive(message: FromHome): Promise<unknown> {
    const { progress, exams } = this.#parts;
    switch (message.type) {
      case 'ready':
        return this.post({ host: 'vscode', ...this.#posted, ...this.#facts });
      case 'open':
        return this.#follow(message.route, message.path);
      case 'exam':
      case 'continueExam':
        return exams.open('exam' in message ? message.exam : (progress.learner.runningExam ?? 'CKA'));
      case 'search':
        return this.#search(message.query);
      case 'paste':
        return this.#paste(message.text);
      case 'action':
        return this.#runAction(message.command);
      case 'review':
        return this.#reviews.act(message);
      case 'answerAgain':
        return progress.note(message.recordId, { ...progress.of(message.recordId), missed: [message.question] });
      default:
        // Reviews, homework and the transfer of progress have their own listeners.
        return undefined;
    }
  }

  async #search(query: string): Promise<void> {
    this.#query = query;
    const found = await this.search.find(query);
    if (query === this.#query) this.post({ found });
  }

  #paste(text: string): unknown {
    const problem = pasteProblem(text, { takesCompose: this.openCompose !== undefined });
    this.post({ pasteProblem: problem ?? null });
    return problem === undefined && (looksLikeCompose(text) ? this.openCompose?.(text) : this.openManifest(text));
  }

  async #runAction(id: string): Promise<void> {
    if (this.#posted.found?.hits.some(({ command }) => command === id) !== true) return;
    await this.#parts.services.layout().releaseHome();
    await vscode.commands.executeCommand(id);
  }

  /** Home has already changed to a page of its own. */
  async #follow(hash: string, path: string | undefined): Promise<unknown> {
    const route = readRoute(hash);
    if (path !== undefined) this.#parts.progress.choosePath(path);
    // The web app also sends its first address, which may arrive after an early paste.
    this.post({ notice: null, ...(hash !== this.#posted.route && { pasteProblem: null }) });
    if (route === undefined || !isHomePage(route))
      return isLookUp(this.#posted.route ?? '') ? this.openLink(hash) : this.open(hash);
    this.#posted = { ...this.#posted, route: hash };
    this.#routes.fire(route);
    return this.#makeRoomFor(route);
  }
}
