// Starts WebKit with a profile on the disk. It needs Debian's python3-gi and gir1.2-webkit2-4.1.
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { TIMEOUT_MS } from '../web-app/driver.ts';
import { send } from '../web-app/webkit.ts';
import type { RunningBrowser } from './web-profile.ts';

export async function launchWebKit(driver: string, folder: string): Promise<RunningBrowser> {
  const browser = { binary: '/usr/bin/python3', args: [path.resolve('extension/test/life/webkit-browser.py'), folder] };
  const capabilities = { alwaysMatch: { 'webkitgtk:browserOptions': browser, timeouts: { script: TIMEOUT_MS } } };
  const session = `${driver}/session/${(await send<{ sessionId: string }>('POST', `${driver}/session`, { capabilities })).sessionId}`;
  const post = <T>(command: string, body: object = {}): Promise<T> => send<T>('POST', `${session}/${command}`, body);
  const evaluate = <T>(expression: string): Promise<T> =>
    post('execute/sync', { script: `return ${expression}`, args: [] });
  let current: string | undefined;
  return {
    quit: () => send('DELETE', session),
    async openTab(url) {
      const handle =
        current === undefined
          ? await send<string>('GET', `${session}/window`)
          : (await post<{ handle: string }>('window/new')).handle;
      const enter = (): Promise<unknown> =>
        current === handle ? post('frame', { id: null }) : post('window', { handle: (current = handle) });
      await enter();
      await post('url', { url });
      return {
        async evaluate(frame, expression) {
          await enter();
          if (frame !== undefined) {
            const id = await evaluate(
              `[...document.querySelectorAll('${frame}')].find((each) => each.checkVisibility({ visibilityProperty: true }))`,
            );
            if (id === null) throw new Error(`the page shows no ${frame}`);
            await post('frame', { id });
          }
          return evaluate(expression);
        },
        reload: () => enter().then(() => post('refresh')),
        close: () => enter().then(() => send('DELETE', `${session}/window`)),
        async screenshot(file) {
          await enter();
          mkdirSync(path.dirname(file), { recursive: true });
          writeFileSync(file, await send<string>('GET', `${session}/screenshot`), 'base64');
        },
      };
    },
  };
}
