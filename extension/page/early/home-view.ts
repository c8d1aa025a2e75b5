// Home in the web app: a frame that covers the workbench. Its pages work before the extension has loaded, and other wishes wait for that.
import type { FromHome, ToHome } from '../../../webview/home/protocol.ts';
import { Emitter } from '../../lab/emitter.ts';
import { homePageType } from '../../views/registry.ts';
import { FrameView } from '../panels/frame-view.ts';
import type { Themes } from '../theme/themes.ts';
import { HOME, isOfHome, servedAddress, writeAddress } from './address.ts';
import type { Header } from './header.ts';

export class HomeView {
  readonly element = Object.assign(document.createElement('main'), { className: 'home-area', hidden: true });
  readonly #view: FrameView;
  readonly #header: Header;
  readonly #changes = new Emitter<void>();
  readonly #waiting: FromHome[] = [];
  #receiver: ((message: FromHome) => void) | undefined;
  #route = HOME;

  readonly onVisibility = this.#changes.event;

  /** `savedState` is what Home shows until the extension answers. */
  constructor(html: string, header: Header, themes: Themes, savedState: () => ToHome) {
    this.#header = header;
    this.#view = new FrameView(homePageType, 'Home', () => themes.current);
    this.#view.html = html;
    this.element.append(this.#view.element);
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
    return this.#route;
  }

  show(route = this.#route): void {
    if (route !== this.#route) this.post({ route });
    this.#route = route;
    this.#view.load();
    this.#setShown(true);
  }

  hide(): void {
    this.#setShown(false);
  }

  focus(): void {
    this.#view.focus();
  }

  post(changes: ToHome): void {
    void this.#view.postMessage({ ...changes, host: 'web', address: servedAddress() ?? null });
  }

  /** The receiver first gets the messages that have waited. */
  connect(receiver: (message: FromHome) => void): void {
    this.#receiver = receiver;
    for (const message of this.#waiting.splice(0)) receiver(message);
  }

  #receive(message: FromHome): void {
    const page = message.type === 'open' && isOfHome(message.route) ? message.route : undefined;
    if (message.type === 'open') writeAddress(message.route, 'push');
    if (page !== undefined) this.show((this.#route = page));
    if (this.#receiver !== undefined) return this.#receiver(message);
    this.#waiting.push(message);
    if (message.type !== 'ready' && message.type !== 'smallCluster') this.#header.update({ isBusy: page === undefined });
  }

  #setShown(isShown: boolean): void {
    this.#header.update({ home: isShown ? this.#route : undefined });
    if (isShown === this.isShown) return;
    this.element.hidden = !isShown;
    this.#changes.fire();
  }
}
