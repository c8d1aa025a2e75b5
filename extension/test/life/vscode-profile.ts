// A long life in a real VS Code. A restart ends its server and its browser.
import { mkdtempSync, readFileSync, rmdirSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { sampleSeeds } from '../../../lab-cluster/testing/slice.ts';
import { closeTab, reload, runCommand, until, webviews } from '../drive/workbench-actions.ts';
import { liveLong } from './long-life.ts';
import { Screen, type View } from './screen.ts';

/** A VS Code that can be ended and started again with the same profile. */
export interface LastingVscode {
  /** The workspace of the first window. */
  readonly folder: string;
  readonly otherFolder: string;
  readonly home: string;
  readonly userData: string;
  /** The extension's global storage. */
  readonly storage: string;
  readonly openWindow: (folder?: string) => Promise<Page>;
  readonly pages: () => readonly Page[];
  readonly quit: () => Promise<void>;
  readonly install: () => Promise<void>;
  readonly uninstall: () => Promise<void>;
}

const MARKS = { home: 'nav.top-bar', lesson: 'main.page:not(.exam)', exam: 'main.exam' };

export function liveInVscode({ folder, openWindow, quit }: LastingVscode): Promise<void> {
  const [seed = 1] = sampleSeeds('life in VS Code', 1);
  const pages: Page[] = [];
  const profile = {
    async openWindow() {
      const page = await openWindow();
      pages.push(page);
      return new VscodeScreen(page, folder);
    },
    async quit() {
      for (const page of pages.splice(0)) if (!page.isClosed()) await shutDown(page);
      await quit();
    },
  };
  return liveLong(profile, { seed, workspace: path.basename(folder), interruptions: 2 });
}

/**
 * A desktop saves its tabs before it quits. In a browser, VS Code waits for that only before a reload, so this reloads
 * into an empty page.
 */
async function shutDown(page: Page): Promise<void> {
  await page.route(
    ({ pathname }) => pathname === '/',
    (route) => route.fulfill({ contentType: 'text/html', body: '' }),
  );
  await Promise.all([page.waitForEvent('load'), runCommand(page, 'Developer: Reload Window')]);
}

export class VscodeScreen extends Screen {
  readonly #page: Page;
  readonly #folder: string;

  constructor(page: Page, folder: string) {
    super();
    this.#page = page;
    this.#folder = folder;
  }

  async evaluate<T>(view: View, expression: string): Promise<T> {
    if (view === 'window') return this.#page.evaluate<T>(expression);
    for (const frame of webviews(this.#page))
      if (await frame.evaluate(`document.querySelector('${MARKS[view]}') !== null`))
        return frame.evaluate<T>(expression);
    throw new Error(`the window shows no ${view}`);
  }

  async openHome(page: string): Promise<void> {
    const hasTab = async (css: string) =>
      (await this.texts('window', css)).some((title) => title.includes('Learn Kubernetes'));
    if (!(await hasTab('.tab.active'))) {
      // A hidden Home would take the next click before the command has turned it to its first page.
      if (await hasTab('.tab')) await this.leaveHome();
      await runCommand(this.#page, 'Open the Course');
      await this.see('window', '.tab.active', 'Learn Kubernetes');
      await this.see('home', 'nav.top-bar [aria-current]', 'Home');
    }
    await this.click('home', 'nav.top-bar a', page);
  }

  leaveHome(): Promise<void> {
    return closeTab(this.#page, 'Learn Kubernetes');
  }

  async openPlayground(): Promise<void> {
    await this.openHome('Playground');
    await this.see('window', '.tab.active', /first-app|Untitled/);
    await runCommand(this.#page, 'Kubelab: Open a Terminal');
  }

  async savedFile(start: () => Promise<void>): Promise<string> {
    // The dialog ignores Enter until it has listed this folder. It may be empty, so it gets an entry to wait for.
    const marker = mkdtempSync(path.join(this.#folder, '0-listed-'));
    await start();
    const input = this.#page.locator('.quick-input-widget:visible input').first();
    const name = path.basename(
      await until(
        'a file name',
        () => input.inputValue(),
        (value) => value.includes('-ada-'),
      ),
    );
    // The dialog proposes the user's real home folder.
    const file = path.join(this.#folder, name);
    await input.fill(file);
    await this.#page.locator('.quick-input-widget:visible').getByText(path.basename(marker)).waitFor();
    await input.press('Enter');
    await input.waitFor({ state: 'hidden' });
    rmdirSync(marker);
    await this.see('home', '.hand-in', `Saved as ${name}`);
    return readFileSync(file, 'utf8');
  }

  warnings(): Promise<readonly string[]> {
    return this.texts('window', '.notification-list-item:has(.codicon-warning, .codicon-error)');
  }

  reload(): Promise<void> {
    return reload(this.#page);
  }

  async close(): Promise<void> {
    await this.#page.goto('about:blank');
    await this.#page.close();
  }
}
