// Opens the built page in a browser, and uses its lesson, terminal and editor. `npm run tool -- page` must have run
// before.
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import {
  type Browser,
  type BrowserContext,
  type BrowserContextOptions,
  type FrameLocator,
  type Locator,
  type Page,
} from 'playwright-core';

/** Scripts and tests run in the root of the checkout. */
export const PAGE_FOLDER = path.resolve(process.env['KUBELAB_PAGE'] ?? 'dist/page');
/** The page must work below any path. */
const BASE = '/school/course/';
/** It only ends steps that would never finish. */
export const TIMEOUT_MS = Number(process.env['KUBELAB_PAGE_TIMEOUT_MS'] ?? 120_000);

/** Playwright's trace adds a script to every frame, also to those that allow none. */
const TRACE_NOISE = "Blocked script execution in 'about:srcdoc'";

export interface Site {
  readonly url: string;
  readonly singleFileUrl: string;
  /** What the server has sent. It compresses nothing. */
  readonly sent: { readonly name: string; readonly bytes: Buffer }[];
  close(): void;
}

export async function serveSite(folder = PAGE_FOLDER, caching = 'max-age=600'): Promise<Site> {
  const sent: Site['sent'] = [];
  const server = createServer(({ url = '' }, response) => {
    const { pathname } = new URL(url, 'http://localhost');
    if (!pathname.startsWith(BASE)) return void response.writeHead(404).end();
    const name = pathname.slice(BASE.length) || 'index.html';
    readFile(path.join(folder, name)).then(
      (bytes) => {
        sent.push({ name, bytes });
        const type = name.endsWith('.html')
          ? 'text/html'
          : name.endsWith('.js')
            ? 'text/javascript'
            : 'application/octet-stream';
        response.writeHead(200, { 'content-type': type, 'cache-control': caching }).end(bytes);
      },
      () => response.writeHead(404).end(),
    );
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${BASE}`,
    singleFileUrl: pathToFileURL(path.join(folder, 'kubelab.html')).href,
    sent,
    close: () => server.close().closeAllConnections(),
  };
}

/**
 * A browser profile with empty storage. Its tabs share that storage. Animations are off, because they cost CPU time.
 */
export async function newProfile(browser: Browser, options: BrowserContextOptions = {}): Promise<BrowserContext> {
  const profile = await browser.newContext({
    viewport: { width: 1366, height: 768 },
    reducedMotion: 'reduce',
    ...options,
  });
  profile.setDefaultTimeout(TIMEOUT_MS);
  return profile;
}

export class PageTab {
  readonly page: Page;
  /** Uncaught errors, and errors on the console, such as violations of the content security policy. */
  readonly errors: string[] = [];
  readonly home: FrameLocator;
  readonly lesson: FrameLocator;
  readonly cluster: FrameLocator;
  readonly terminal: Locator;
  readonly pane: Locator;
  readonly editor: Locator;

  constructor(page: Page) {
    this.page = page;
    this.home = page.frameLocator('iframe[data-view="kubelab.home"]');
    this.lesson = page.frameLocator('iframe[data-view="kubelab.lesson"]');
    this.cluster = page.frameLocator('iframe[data-view="kubelab.cluster"]');
    this.terminal = page.locator('.terminals .xterm:visible');
    this.pane = page.locator('.editor-pane');
    this.editor = page.locator('.cm-content:visible');
    page.on('pageerror', (error) => this.errors.push(error.stack || error.message));
    page.on('console', (message) => {
      if (message.type() === 'error' && !message.text().startsWith(TRACE_NOISE)) this.errors.push(message.text());
    });
  }

  static async open(profile: BrowserContext, url: string): Promise<PageTab> {
    const tab = new PageTab(await profile.newPage());
    await tab.page.goto(url);
    return tab;
  }

  /** Clicks a button of the lesson. */
  press(name: string | RegExp): Promise<void> {
    return this.lesson.locator('main[aria-busy=false]').getByRole('button', { name }).first().click();
  }

  /** The film of a check covers the lesson page. This waits for the film, and goes back to the page. */
  async leaveFilm(): Promise<void> {
    await this.cluster.locator('kl-film').waitFor();
    await this.cluster.getByRole('button', { name: 'Back', exact: true }).click();
  }

  untilTerminalShows(text: string | RegExp): Promise<void> {
    return this.terminal.locator('.xterm-rows').filter({ hasText: text }).waitFor();
  }

  /** Types lines into the terminal, once it has a prompt. */
  async type(script: string): Promise<void> {
    // The focus opens a folded terminal, which draws nothing until then.
    await this.terminal.locator('textarea').focus();
    await this.untilTerminalShows(/[$#>]/);
    await this.terminal.locator('textarea').focus();
    await this.page.keyboard.type(`${script.trimEnd()}\n`);
  }

  /** Only the lines that the editor has drawn. */
  async editorText(): Promise<string> {
    return (await this.editor.locator('.cm-line').allTextContents()).join('\n');
  }

  /** Clicks the file in the tab Files, unless the editor shows it. */
  async openFile(file: string): Promise<void> {
    const shown = this.pane.locator('[aria-current=true]').getByText(path.posix.basename(file), { exact: true });
    if (!file.includes('/') && (await shown.isVisible())) return;
    await this.page.getByRole('tab', { name: 'Files' }).click();
    const row = this.page.locator('.files-tab').getByTitle(file, { exact: true });
    await row.click();
    await row.and(this.page.locator('[aria-current=true]')).waitFor();
  }

  /** Clicks Apply, and waits for the answer of the API server. */
  async apply(): Promise<void> {
    await this.pane.locator('.editor-head').getByRole('button', { name: 'Apply', exact: true }).click();
    await this.pane.locator('[aria-busy=true]').waitFor({ state: 'detached' });
  }

  /** Selects the whole text of the editor, and copies it. */
  async copyText(): Promise<string> {
    await this.editor.press('ControlOrMeta+a');
    return this.editor.evaluate((element) => {
      let copied = '';
      const clipboardData = { clearData() {}, setData: (_type: string, text: string) => (copied = text) };
      element.dispatchEvent(Object.assign(new Event('copy', { bubbles: true, cancelable: true }), { clipboardData }));
      return copied;
    });
  }

  /** Selects the whole text of the editor, and pastes another one. */
  async replaceText(text: string): Promise<void> {
    await this.editor.press('ControlOrMeta+a');
    await paste(this.editor, text);
  }
}

/** Leaves the computer's clipboard alone. */
export function paste(target: Locator, text: string): Promise<unknown> {
  return target.evaluate((element, pasted) => {
    const event = new Event('paste', { bubbles: true, cancelable: true });
    return element.dispatchEvent(Object.assign(event, { clipboardData: { getData: () => pasted } }));
  }, text);
}
