// The web app in an ordinary browser profile. A private profile keeps IndexedDB in memory, where large values behave
// differently.
import type { BrowserContext } from 'playwright-core';
import { TIMEOUT_MS } from '../web-app/driver.ts';
import { type Profile, Screen, type View } from './screen.ts';

export interface BrowserTab {
  /** `frame` is a selector. */
  evaluate<T>(frame: string | undefined, expression: string): Promise<T>;
  reload(): Promise<unknown>;
  close(): Promise<unknown>;
  screenshot(path: string): Promise<unknown>;
}

export interface RunningBrowser {
  openTab(url: string): Promise<BrowserTab>;
  quit(): Promise<unknown>;
}

export class WebProfile implements Profile {
  readonly #launch: () => Promise<RunningBrowser>;
  readonly #url: string;
  #browser: RunningBrowser | undefined;
  #first: WebScreen | undefined;
  /** A browser opens its last address again. */
  #hash = '';

  constructor(launch: () => Promise<RunningBrowser>, url: string) {
    this.#launch = launch;
    this.#url = url;
  }

  async openWindow(): Promise<WebScreen> {
    this.#browser ??= await this.#launch();
    const screen = new WebScreen(
      await this.#browser.openTab(this.#url + (this.#first === undefined ? this.#hash : '')),
    );
    this.#first ??= screen;
    return screen;
  }

  async quit(): Promise<void> {
    try {
      this.#hash = (await this.#first?.evaluate<string>('window', 'location.hash')) ?? '';
      await this.#first?.finishWrites();
    } finally {
      await this.#browser?.quit();
      this.#browser = this.#first = undefined;
    }
  }

  async screenshot(path: string): Promise<void> {
    await this.#first?.tab.screenshot(path);
  }
}

export function playwrightBrowser(context: BrowserContext): RunningBrowser {
  context.setDefaultTimeout(TIMEOUT_MS);
  return {
    quit: () => context.close(),
    async openTab(url) {
      const page = context.pages().find((each) => each.url() === 'about:blank') ?? (await context.newPage());
      await page.goto(url);
      return {
        async evaluate<T>(selector: string | undefined, expression: string) {
          const frame =
            selector === undefined ? page.mainFrame() : await (await page.$(`${selector}:visible`))?.contentFrame();
          if (!frame) throw new Error(`the page shows no ${selector}`);
          return frame.evaluate<T>(expression);
        },
        reload: () => page.reload(),
        close: () => page.close(),
        screenshot: (path) => page.screenshot({ path }),
      };
    },
  };
}

class WebScreen extends Screen {
  readonly tab: BrowserTab;

  constructor(tab: BrowserTab) {
    super();
    this.tab = tab;
  }

  evaluate<T>(view: View, expression: string): Promise<T> {
    return this.tab.evaluate(view === 'window' ? undefined : `iframe[data-view="kubelab.${view}"]`, expression);
  }

  async openHome(page: string): Promise<void> {
    await this.click('window', 'header nav a', page);
    await this.see('window', '.is-at-home a[aria-current]', page);
  }

  async leaveHome(to: 'step' | 'playground'): Promise<void> {
    await this.click('window', to === 'step' ? 'header a.place' : 'header a.to-playground');
    await this.see('window', 'header.top:not(.is-at-home)');
  }

  openPlayground(): Promise<void> {
    return this.leaveHome('playground');
  }

  async savedFile(start: () => Promise<void>): Promise<string> {
    await this.evaluate('window', `void (window.savedFile = (${String(nextDownload)})())`);
    await start();
    return this.evaluate('window', 'window.savedFile');
  }

  warnings(): Promise<readonly string[]> {
    return this.texts('window', '.top-problem, .message:is([data-level=warning], [data-level=error])');
  }

  /**
   * A browser may drop a write that it has only begun. This waits for those, but not for any write that the page puts
   * off.
   */
  finishWrites(): Promise<unknown> {
    return this.evaluate('window', `(${String(readEachDatabase)})()`);
  }

  async reload(): Promise<void> {
    await this.finishWrites();
    await this.tab.reload();
  }

  async close(): Promise<void> {
    await this.finishWrites();
    await this.tab.close();
  }
}

/** WebDriver cannot receive a download. */
function nextDownload(): Promise<string> {
  const createUrl = URL.createObjectURL.bind(URL);
  const click = HTMLElement.prototype.click;
  HTMLAnchorElement.prototype.click = function () {
    if (this.download === '') click.call(this);
  };
  return new Promise((resolve) => {
    URL.createObjectURL = (blob) => {
      if (blob instanceof Blob && blob.type === 'application/octet-stream') resolve(blob.text());
      return createUrl(blob);
    };
  });
}

/** A transaction starts after all earlier writes. */
async function readEachDatabase(): Promise<void> {
  for (const { name = '' } of await indexedDB.databases()) {
    const opening = indexedDB.open(name);
    await new Promise((resolve) => (opening.onsuccess = resolve));
    for (const store of opening.result.objectStoreNames)
      await new Promise(
        (resolve) => (opening.result.transaction(store).objectStore(store).count().onsuccess = resolve),
      );
    opening.result.close();
  }
}
