// Opens Home in a real browser, with the content security policy and the themes of its hosts. It needs no build.
import path from 'node:path';
import { buildSync } from 'esbuild';
import type { Page } from 'playwright-core';
import { withBridge } from '../../extension/web-app/panels/bridge.ts';
import { pageHtml } from '../../extension/window/page-html.ts';
import { root } from '../../scripts/lib/paths.mjs';
import type { FromHome, ToHome } from '../home/protocol.ts';
import { defaultTheme } from '../theme/default-themes.ts';

let script: string | undefined;

export async function openHome(page: Page, state: ToHome, answer?: (message: FromHome) => ToHome | undefined) {
  script ??=
    buildSync({ entryPoints: [path.join(root, 'webview/home/main.ts')], bundle: true, write: false }).outputFiles[0]
      ?.text ?? '';
  const sent: FromHome[] = [];
  const post = (changes: object): Promise<unknown> =>
    page.evaluate(`dispatchEvent(new MessageEvent('message', { source: window, data: ${JSON.stringify(changes)} }))`);
  await page.exposeFunction('toHost', (message: FromHome) => {
    sent.push(message);
    return answer?.(message);
  });
  const host = `window.acquireVsCodeApi = () => ({ postMessage: (message) => toHost(message).then((data) => data && postMessage(data, '*')) });`;
  const html = pageHtml({ title: 'Home', nonce: 'test', cspSource: 'data:', script: host + script });
  await page.setContent(withBridge(html, { theme: defaultTheme('light'), state: undefined }));
  await post({ host: 'vscode', route: '#/', ...state });
  return {
    sent,
    post: (changes: ToHome) => post(changes),
    paint: (theme: string) => post({ pageTheme: defaultTheme(theme) }),
  };
}
