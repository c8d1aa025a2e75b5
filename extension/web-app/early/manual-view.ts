// The manual in the web app: a frame beside that of Home. Its code, its pages and each picture load on first use.
import { hexOf } from '../../../lab-cluster/base/text/byte-text.ts';
import { MANUAL_FILE, type Manual, pictureFile } from '../../../lab-cluster/features/manual/manual-types.ts';
import { hashOf } from '../../../webview/home/routes.ts';
import type { FromManual, ToManual } from '../../../webview/manual/protocol.ts';
import { pageHtml } from '../../window/page-html.ts';
import { manualPageType } from '../../window/registry.ts';
import { shippedFiles, shippedText } from '../files/shipped-files.ts';
import { FrameView } from '../panels/frame-view.ts';
import type { Themes } from '../theme/themes.ts';
import { servedAddress } from './address.ts';
import type { Header } from './header.ts';

export class ManualView {
  readonly frame: FrameView;
  readonly #header: Header;
  readonly #onOpen: (route: string) => void;
  readonly #isExamRunning: () => boolean;
  #isWanted = false;
  #manual: Manual | undefined;
  #place = '';

  /** `onOpen` gets the address of all that the user opens in the frame. */
  constructor(header: Header, themes: Themes, onOpen: (route: string) => void, isExamRunning: () => boolean) {
    this.#isExamRunning = isExamRunning;
    this.#header = header;
    this.#onOpen = onOpen;
    this.frame = new FrameView(manualPageType, 'Manual', () => themes.current);
    this.frame.element.hidden = true;
    themes.onChange(() => this.frame.paint());
    this.frame.onDidReceiveMessage((message) => void this.#receive(message as FromManual));
  }

  show(place: string): void {
    this.#place = place;
    this.#postPlace();
    if (!this.#isWanted) void this.#load();
  }

  async #load(): Promise<void> {
    const { frame } = this;
    this.#isWanted = true;
    frame.element.replaceChildren(note('status', 'Loading the manual…'));
    try {
      const [script, text] = await Promise.all([shippedText('dist/webview/manual.js'), shippedText(MANUAL_FILE)]);
      const manual = JSON.parse(text) as Manual;
      // A teacher's page has no pictures.
      const pictures = Object.entries(manual.pictures).filter(([name]) => shippedFiles().sizes.has(pictureFile(name)));
      this.#manual = { ...manual, pictures: Object.fromEntries(pictures) };
      frame.html = pageHtml({
        title: 'Manual',
        nonce: hexOf(crypto.getRandomValues(new Uint8Array(16))),
        cspSource: 'data:',
        script,
      });
      frame.element.replaceChildren();
      frame.load();
      if (frame.element.offsetParent !== null) frame.focus();
    } catch (error) {
      frame.element.replaceChildren(note('alert', (error as Error).message));
      // The network may be back at the next attempt.
      this.#isWanted = false;
    }
  }

  async #receive(message: FromManual): Promise<void> {
    if (message.type === 'open') this.#onOpen(hashOf({ page: 'manual', place: message.place }));
    if (message.type === 'start') this.#onOpen(message.route);
    if (message.type === 'title') this.#header.update({ manualTitle: message.title });
    if (message.type === 'picture')
      this.#post({ ...message, url: await shippedText(pictureFile(message.name)).catch(() => undefined) });
    if (message.type !== 'ready' || this.#manual === undefined) return;
    this.#post({ type: 'manual', manual: this.#manual, host: 'web', address: servedAddress() });
    this.#postPlace();
  }

  #postPlace(): void {
    this.#post({ type: 'exam', isRunning: this.#isExamRunning() });
    this.#post({ type: 'show', place: this.#place });
  }

  #post(message: ToManual): void {
    void this.frame.postMessage(message);
  }
}

function note(role: 'status' | 'alert', textContent: string): HTMLElement {
  return Object.assign(document.createElement('p'), { role, textContent });
}
