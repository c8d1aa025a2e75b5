// Home and the manual in the web app: frames that cover the workbench. They work before the extension has loaded, and
// other wishes wait.
import type { FromHome, ToHome } from '../../../webview/home/protocol.ts';
import { Emitter } from '../../lab/emitter.ts';
import { homePageType } from '../../window/registry.ts';
import { FrameView } from '../panels/frame-view.ts';
import type { Themes } from '../theme/themes.ts';
import { HOME, isOfHome, manualPlaceOf, servedAddress, writeAddress } from './address.ts';
import type { Header } from './header.ts';
import { ManualView } from './manual-view.ts';

export class HomeView {
  readonly element = Object.assign(document.createElement('main'), { className: 'home-area', hidden: true });
  readonly #view: FrameView;
  readonly #manual: ManualView;
  readonly #header: Header;
  readonly #changes = new Emitter<void>();
  readonly #waiting: FromHome[] = [];
  #receiver: ((message: FromHome) => void) | undefined;
  #route = HOME;
  /** The manual's address, while it is shown in place of Home. */
  #manualRoute: string | undefined;

  readonly onVisibility = this.#changes.event;

  /** `savedState` is what Home shows until the extension answers. */
  constructor(html: string, header: Header, themes: Themes, savedState: () => ToHome) {
    this.#header = header;
    this.#view = new FrameView(homePageType, 'Home', () => themes.current);
    this.#view.html = html;
    const isExamRunning = (): boolean => savedState().memory?.runningExam !== undefined;
    this.#manual = new ManualView(header, themes, (route) => this.#receive({ type: 'open', route }), isExamRunning);
    this.element.append(this.#view.element, this.#manual.frame.element);
    themes.onChange(() => this.#view.paint());
    this.#view.onDidReceiveMessage((data) => {
      const message = data as FromHome;
      if (message.type === 'ready') this.post({ ...savedState(), route: this.#route });
      this.#receive(message);
    });
  }

  get isShown(): boolean {
    return !this.element.hidden;
  }

  get route(): string {
    return this.#manualRoute ?? this.#route;
  }

  show(route = this.route): void {
    const place = manualPlaceOf(route);
    const entersManual = place !== undefined && this.#manualRoute === undefined;
    this.#manualRoute = place === undefined ? undefined : route;
    this.#view.element.hidden = place !== undefined;
    this.#manual.frame.element.hidden = place === undefined;
    if (place === undefined) this.#showHome(route);
    this.#setShown(true);
    if (place !== undefined) this.#manual.show(place);
    // Its search opens with a key.
    if (entersManual) this.focus();
  }

  hide(): void {
    this.#manualRoute = undefined;
    this.#setShown(false);
  }

  focus(): void {
    (this.#manualRoute === undefined ? this.#view : this.#manual.frame).focus();
  }

  post(changes: ToHome): void {
    void this.#view.postMessage({ ...changes, host: 'web', address: servedAddress() ?? null });
  }

  /** The receiver first gets the messages that have waited. */
  connect(receiver: (message: FromHome) => void): void {
    this.#receiver = receiver;
    for (const message of this.#waiting.splice(0)) receiver(message);
  }

  #showHome(route: string): void {
    if (route !== this.#route) this.post({ route });
    this.#route = route;
    this.#view.load();
  }

  #receive(message: FromHome): void {
    const page = message.type === 'open' && isOfHome(message.route) ? message.route : undefined;
    if (message.type === 'open') writeAddress(message.route, 'push');
    // Home has changed to its own page already.
    if (page !== undefined && manualPlaceOf(page) === undefined) this.#route = page;
    if (page !== undefined) this.show(page);
    if (this.#receiver !== undefined) return this.#receiver(message);
    this.#waiting.push(message);
    if (message.type !== 'ready' && message.type !== 'smallCluster' && message.type !== 'answerAgain')
      this.#header.update({ isBusy: page === undefined });
  }

  #setShown(isShown: boolean): void {
    this.#header.update({ home: isShown ? this.route : undefined });
    if (isShown === this.isShown) return;
    this.element.hidden = !isShown;
    this.#changes.fire();
  }
}
