// Shows a cleaned page in a sandboxed frame. The frame has no origin, and its policy lets it load nothing.
import { frameScript, type FromPageFrame, type ToPageFrame } from './frame-script.ts';
import type { PageElement } from './page-tree.ts';

/**
 * It stands after our own script, so it forbids every later one. A policy stays in force when its element is removed.
 */
const POLICY = "default-src 'none'; style-src 'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'none'";

export class PageFrame {
  #shown: { readonly root: PageElement; readonly element: HTMLIFrameElement; readonly port: MessagePort } | undefined;
  readonly #receive: (message: FromPageFrame) => void;

  constructor(receive: (message: FromPageFrame) => void) {
    this.#receive = receive;
  }

  /** The same page keeps its frame, with what the user has typed. */
  elementFor(root: PageElement, url: string): HTMLIFrameElement {
    if (this.#shown?.root === root && this.#shown.element.isConnected) return this.#shown.element;
    const element = Object.assign(document.createElement('iframe'), { title: 'The page of the application' });
    const nonce = document.querySelector<HTMLScriptElement>('script[nonce]')?.nonce ?? '';
    const script = frameScript(location.protocol === 'vscode-webview:' ? 'desktop VS Code' : 'browser');
    element.setAttribute('sandbox', 'allow-scripts');
    element.srcdoc = `<script nonce="${nonce}">${script}</script><meta http-equiv="Content-Security-Policy" content="${POLICY}">`;
    // With a channel of its own, the frame's messages never mix with those of the editor.
    const { port1: port, port2 } = new MessageChannel();
    port.onmessage = ({ data }: MessageEvent<FromPageFrame>) => this.#receive(data);
    element.addEventListener('load', () => element.contentWindow?.postMessage('', '*', [port2]), { once: true });
    this.#shown?.port.close();
    this.#shown = { root, element, port };
    this.#post({ type: 'show', root, fragment: fragmentOf(url) });
    return element;
  }

  scrollTo(url: string): void {
    this.#post({ type: 'show', fragment: fragmentOf(url) });
  }

  paste(text: string): void {
    this.#post({ type: 'paste', text });
  }

  #post(message: ToPageFrame): void {
    this.#shown?.port.postMessage(message);
  }
}

function fragmentOf(url: string): string {
  const fragment = /#(.*)/.exec(url)?.[1] ?? '';
  try {
    return decodeURIComponent(fragment);
  } catch {
    return fragment;
  }
}
