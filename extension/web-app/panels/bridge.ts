// Gives the page in a frame what VS Code gives a webview: `acquireVsCodeApi`, the theme, and the keys and links that
// the window handles.
import type { Theme } from '../../../webview/theme/default-themes.ts';
import styles from './bridge.css' with { type: 'text' };

export type FromFrame =
  | { readonly type: 'message'; readonly message: unknown }
  | { readonly type: 'state'; readonly state: unknown }
  | { readonly type: 'key'; readonly key: string; readonly shiftKey: boolean }
  | { readonly type: 'link'; readonly url: string };

interface Start {
  readonly theme: Theme;
  readonly state: unknown;
}

/** `page`: the result of `pageHtml`. Its policy stays, so the bridge takes its nonce. */
export function withBridge(page: string, start: Start): string {
  const data = JSON.stringify({ ...start, styles }).replaceAll('<', '\\u003c');
  return page.replace(/<script nonce="[^"]*">/, (tag) => `${tag}(${String(bridge)})(${data})</${'script'}>${tag}`);
}

/** Its text runs in the frame, so it must use nothing else of this file. */
function bridge(start: Start & { readonly styles: string }): void {
  let { state } = start;
  const send = (message: FromFrame): void => parent.postMessage(message, '*');
  const paint = ({ kind, properties }: Theme): void => {
    const { style } = document.documentElement;
    // With forced colours, the theme has high contrast already, and the pictures need their fills.
    style.cssText = 'forced-color-adjust:none;scrollbar-width:thin';
    for (const [name, value] of Object.entries(properties)) style.setProperty(name, value);
    document.body.className = kind;
    document.body.dataset['vscodeThemeKind'] = kind;
  };
  paint(start.theme);
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(start.styles);
  document.adoptedStyleSheets = [sheet];
  addEventListener('message', (event: MessageEvent<{ readonly pageTheme?: Theme }>) => {
    // A site that embeds the page can send messages to this frame, too.
    if (event.source !== parent) return event.stopImmediatePropagation();
    if (event.data.pageTheme === undefined) return;
    event.stopImmediatePropagation();
    paint(event.data.pageTheme);
  });
  addEventListener(
    'keydown',
    (event) => {
      if (event.key !== 'F1' && event.key !== 'F6') return;
      event.preventDefault();
      event.stopPropagation();
      send({ type: 'key', key: event.key, shiftKey: event.shiftKey });
    },
    { capture: true },
  );
  addEventListener('click', (event) => {
    const url = (event.target as Element).closest('a')?.getAttribute('href');
    if (typeof url !== 'string') return;
    event.preventDefault();
    send({ type: 'link', url });
  });
  // A sandbox without forms fires no `submit`, and a site that embeds the page chooses its sandbox. Enter in a field
  // also clicks the button.
  addEventListener('click', (event) => {
    const submitter = (event.target as Element).closest('button');
    if (submitter?.type !== 'submit' || submitter.form === null) return;
    event.preventDefault();
    if (submitter.form.reportValidity())
      submitter.form.dispatchEvent(new SubmitEvent('submit', { submitter, cancelable: true }));
  });
  const editor = {
    postMessage: (message: unknown) => send({ type: 'message', message }),
    getState: () => state,
    setState: (next: unknown) => send({ type: 'state', state: (state = next) }),
  };
  Object.assign(window, { acquireVsCodeApi: () => editor });
}
