// A webview in a sandboxed frame. The frame has no origin, so it reaches neither the page nor its storage, and needs no
// address.
import type { Theme } from '../../../webview/theme/default-themes.ts';
import { EventEmitter } from '../values/api-values.ts';
import { type FromFrame, withBridge } from './bridge.ts';

export class FrameView {
  readonly element = document.createElement('div');
  readonly cspSource = 'data:';
  /** What the page has saved with `setState`. */
  state: unknown;
  onState: (() => void) | undefined;
  onPost: ((message: unknown) => void) | undefined;
  readonly #type: string;
  readonly #title: string;
  readonly #theme: () => Theme;
  readonly #messages = new EventEmitter<unknown>();
  #frame: HTMLIFrameElement | undefined;
  #html = '';
  #isWanted = false;
  #wantsFocus = false;
  #hasHadFocus = false;

  readonly onDidReceiveMessage = this.#messages.event;

  constructor(type: string, title: string, theme: () => Theme) {
    this.#type = type;
    this.#title = title;
    this.#theme = theme;
  }

  get html(): string {
    return this.#html;
  }

  set html(html: string) {
    this.#html = html;
    this.#frame?.remove();
    this.#frame = undefined;
    if (this.#isWanted) this.load();
  }

  /** Each page says when it is ready, and then gets its content again. As in VS Code, a message passes through JSON. */
  postMessage(message: unknown): Promise<boolean> {
    this.onPost?.(message);
    this.#frame?.contentWindow?.postMessage(JSON.parse(JSON.stringify(message)), '*');
    return Promise.resolve(this.#frame !== undefined);
  }

  load(): void {
    this.#isWanted = true;
    if (this.#frame !== undefined || this.#html === '') return;
    this.#hasHadFocus = false;
    const frame = Object.assign(document.createElement('iframe'), { title: this.#title });
    frame.setAttribute('sandbox', 'allow-scripts');
    frame.dataset['view'] = this.#type;
    frame.srcdoc = withBridge(this.#html, { theme: this.#theme(), state: this.state });
    frame.addEventListener('load', () => {
      this.paint();
      // The empty document that had the keyboard is gone, and the browser may have given the keyboard to nobody.
      const isLost = this.#hasHadFocus && document.activeElement === document.body;
      if (!isLost && document.activeElement !== frame) return;
      // Chromium ignores the request if it believes that the frame has the keyboard already.
      window.focus();
      this.focus();
    });
    addEventListener('message', this.#receive);
    this.#frame = frame;
    this.element.append(frame);
    if (this.#wantsFocus && document.activeElement === document.body) this.focus();
  }

  unload(): void {
    removeEventListener('message', this.#receive);
    this.#isWanted = false;
    this.#frame?.remove();
    this.#frame = undefined;
  }

  paint(): void {
    void this.postMessage({ pageTheme: this.#theme() });
  }

  focus(): void {
    this.#wantsFocus = this.#frame === undefined;
    this.#hasHadFocus = this.#frame !== undefined;
    this.#frame?.contentWindow?.focus();
  }

  readonly #receive = ({ source, data }: MessageEvent<FromFrame>): void => {
    if (source === null || source !== this.#frame?.contentWindow) return;
    if (data.type === 'message') this.#messages.fire(data.message);
    else if (data.type === 'state') {
      this.state = data.state;
      this.onState?.();
    } else if (data.type === 'key') dispatchEvent(new KeyboardEvent('keydown', data));
    else if (/^https?:\/\//i.test(data.url)) open(data.url, '_blank', 'noopener,noreferrer');
  };
}
