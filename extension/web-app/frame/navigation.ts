// Keeps the address and the screen in step: it opens what an address names, and writes the address of what the
// extension shows.
import { EXAM_NAMES } from '../../../lab-cluster/index.ts';
import type { FromHome } from '../../../webview/home/protocol.ts';
import { hashOf, isLookUp } from '../../../webview/home/routes.ts';
import { isMockExam } from '../../activity/activity.ts';
import type { App } from '../../app.ts';
import {
  HOME,
  hasLink,
  isOfHome,
  manualPlaceOf,
  OPENED_LINK,
  PLAYGROUND,
  readAddress,
  writeAddress,
  GET_STARTED,
} from '../early/address.ts';
import { isEmbedded } from '../embed/embedded.ts';
import { homePanel } from '../panels/home-panel.ts';
import type { Shell } from '../shell.ts';
import { EventEmitter } from '../values/api-values.ts';
import { examAddress } from './page-work.ts';
import type { Places } from './places.ts';

export class Navigation {
  readonly #shell: Shell;
  readonly #app: App;
  readonly #places: Places;
  readonly #toExtension = new EventEmitter<FromHome>();
  /** Home's requests wait while something opens, because many of them need a cluster or a worker. */
  readonly #held: FromHome[] = [];
  /** One thing opens at a time. Of the wishes that come meanwhile, only the last one counts. */
  #next: (() => Promise<unknown>) | undefined;
  #isOpening = false;
  /** What opens now stays behind Home. */
  #isBehind = false;
  /** The step that the user has clicked in Home. Any other address may come from a stranger. */
  #clicked: string | undefined;
  #hasStarted = false;
  /** The fragment that this class has last read or written. */
  #knownHash = location.hash;
  /** Back and Forward lead to these. The user has pasted the address of any other step. */
  readonly #visited = new Set<string | undefined>();

  constructor(shell: Shell, app: App, places: Places) {
    const { home, frame } = shell;
    const own = app.course.load().home;
    this.#shell = shell;
    this.#app = app;
    this.#places = places;
    let route = HOME;
    own.onRoute((shown) => (route = hashOf(shown)));
    own.openManifest = (text) => this.open(() => places.openPasted(text));
    own.openCompose = (text) => this.open(() => places.openPasted(text, { isCompose: true }));
    own.panel.use(homePanel(home, this.#toExtension, () => this.#showHome(route)));
    frame.setCovered(home.isShown);
    home.onVisibility(() => frame.setCovered(home.isShown));
    frame.onWanted(() => this.#isBehind || this.showWork());
    places.onChange(() => this.#updateSoon());
    places.onEmpty(() => this.#isOpening || this.#showHome(home.route));
    // This listener comes before that of links, which takes a link out of the address.
    addEventListener('hashchange', () => hasLink() || this.#follow(readAddress()));
    home.connect((message) => this.#receive(message));
  }

  /** Restores what ran before the reload, and then opens the link, or else the address. */
  start(openLink: (() => Promise<void>) | undefined): void {
    const { course, home } = this.#shell;
    // The clock of an exam keeps running, so a visit without an address returns to it.
    const isExam = location.hash === '' && isMockExam(this.#app.activities.current);
    const [arrival] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
    if (arrival?.type === 'navigate' && !isEmbedded())
      this.#app.course.load().home.noteGivenLink(arrival.name.replace(/^[^#]*/, ''));
    this.#hasStarted = true;
    this.#isBehind = home.isShown;
    this.open(() => this.#places.restore());
    if (openLink !== undefined) this.open(() => this.#startWithLink(openLink));
    else if (isExam) this.open(async () => this.showWork());
    else if (isEmbedded() && location.hash === '')
      this.#follow(hashOf({ page: 'step', step: course.steps[0]?.id ?? '' }));
    else this.#follow(readAddress());
  }

  /** Afterwards the address names what the user sees, also after a failure or after Cancel. */
  open(work: () => Promise<unknown>): void {
    this.#next = work;
    this.#knownHash = location.hash;
    this.#shell.header.update({ isBusy: this.#shell.home.isShown });
    if (!this.#isOpening) void this.#openAll();
  }

  showWork(): void {
    this.#shell.home.hide();
    this.#shell.header.update({ isBusy: false });
    this.#updateSoon();
  }

  showManual(place = ''): void {
    this.#showHome(hashOf({ page: 'manual', place }));
  }

  /** The user sees the earlier work behind the link's question, and stays there after Cancel. */
  async #startWithLink(openLink: () => Promise<void>): Promise<void> {
    await this.#places.showOwnCluster();
    await openLink();
    if (this.#places.isEmpty && this.#next === undefined && !hasLink()) this.#follow(readAddress());
  }

  async #openAll(): Promise<void> {
    const { home, header, frame, report } = this.#shell;
    const { lab } = this.#app;
    // On a slow network the cluster view is there long before the worker, and would offer to start a second cluster.
    const unveil = lab.state === null ? frame.veilPicture() : undefined;
    const states = lab.onState((state) => state !== null && unveil?.());
    this.#isOpening = true;
    for (let work = this.#next; work !== undefined; work = this.#next) {
      this.#next = undefined;
      await work().catch(report);
      this.#isBehind = false;
    }
    this.#isOpening = false;
    states.dispose();
    unveil?.();
    if (this.#places.isEmpty) home.show();
    header.update({ isBusy: false });
    this.#update('replace');
    for (const message of this.#held.splice(0)) this.#toExtension.fire(message);
  }

  #receive(message: FromHome): void {
    const { progress } = this.#app.course.load();
    if (message.type === 'exam' || message.type === 'continueExam') {
      const address = examAddress('exam' in message ? message.exam : (progress.learner.runningExam ?? 'CKA'));
      writeAddress(address, 'push');
      return this.#receive({ type: 'open', route: address });
    }
    if (message.type !== 'open') return this.#passOn(message);
    if (message.path !== undefined) progress.choosePath(message.path);
    this.#clicked = message.route;
    if (this.#hasStarted) this.#follow(message.route);
  }

  #passOn(message: FromHome): void {
    if (message.type !== 'ready' && (this.#isOpening || !this.#hasStarted)) this.#held.push(message);
    else this.#toExtension.fire(message);
  }

  #follow(address: string): void {
    const isClicked = address === this.#clicked;
    this.#clicked = undefined;
    if (!isOfHome(address)) return this.open(() => this.#openWork(address, { isClicked }));
    this.#next = undefined;
    this.#knownHash = location.hash;
    this.#isBehind = this.#isOpening;
    this.#shell.header.update({ isBusy: false });
    this.#shell.home.show(address);
    if (manualPlaceOf(address) === undefined) this.#passOn({ type: 'open', route: address });
  }

  /**
   * Back returns to a finished step as the user has left it. After a click, the course decides whether it starts again.
   */
  async #openWork(address: string, { isClicked }: { readonly isClicked: boolean }): Promise<unknown> {
    const places = this.#places;
    const { home, exams } = this.#app.course.load();
    const exam = EXAM_NAMES.find((name) => examAddress(name) === address);
    if (address === places.work?.address && !places.isEmpty && !isClicked) return this.showWork();
    if (address === PLAYGROUND) return places.openPlayground();
    if (address === GET_STARTED) return this.#shell.commands.execute('kubelab.getStarted');
    if (address === OPENED_LINK) return places.showOpenedLink();
    if (exam !== undefined) return (!isClicked && (await places.restoreScore())) || exams.open(exam);
    if (!isClicked && !(await places.mayLeaveLink())) return undefined;
    if (!isClicked && this.#visited.size > 0 && !this.#visited.has(address)) home.noteGivenLink(address);
    const cameFrom = this.#shell.home.isShown ? this.#shell.home.route : undefined;
    // The cluster's worker and view load while the course reads the lesson's files.
    this.#app.lab.expectStart();
    if (places.isEmpty && /^#\/(?:lesson|drill|example)\//.test(address)) this.#app.clusterView.show(true);
    return isClicked && !isLookUp(this.#shell.home.route)
      ? home.open(address, cameFrom)
      : home.openLink(address, cameFrom);
  }

  #showHome(route: string): void {
    this.#shell.home.show(route);
    this.#shell.home.focus();
    this.#updateSoon();
  }

  /** A change has several parts, and only its result belongs into the history. */
  #updateSoon(): void {
    setTimeout(() => this.#update('push'));
  }

  #update(how: 'push' | 'replace'): void {
    const { home, header } = this.#shell;
    const { work, canShare } = this.#places;
    const address = home.isShown ? home.route : work?.address;
    header.update({ work, canShare });
    // If the user has just changed the address, its event is still on the way.
    if (this.#isOpening || address === undefined || location.hash !== this.#knownHash) return;
    writeAddress(address, how);
    this.#visited.add(address);
    this.#knownHash = location.hash;
  }
}
