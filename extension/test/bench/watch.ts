// Measures waits in VS Code's window, from a click or a key until the window shows the result.
import type { Locator, Page } from 'playwright-core';
import { type Sign, whenShown } from '../drive/stopwatch.ts';
import { findInPalette } from '../drive/workbench-actions.ts';

/** What ends each wait, by its title. */
type Waits = Readonly<Record<string, readonly Sign[]>>;

/** A learner reads between two actions. */
export const READ_MS = 3_000;

export const prompt: Sign = { selector: '.xterm-rows', text: '\\$\\s*$' };
export const onPage = (text: string): Sign => ({ selector: 'main.page[aria-busy=false]', text });

/** A webview that has the focus can swallow keys. */
export function leaveWebview(page: Page): Promise<void> {
  return page.locator('.part.statusbar').click();
}

/** Leaves the palette open, with the command in focus. */
export async function findCommand(page: Page, title: string): Promise<void> {
  await leaveWebview(page);
  const row = await findInPalette(page, `>${title}`, title);
  const index = Number(await row.getAttribute('data-index'));
  for (let above = 0; above < index; above++) await page.keyboard.press('ArrowDown');
  await row.and(page.locator('.focused')).waitFor();
}

export class Watch {
  readonly waits = new Map<string, number>();
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
  }

  async command(what: string, title: string, signs: readonly Sign[]): Promise<void> {
    await this.#page.waitForTimeout(READ_MS);
    await findCommand(this.#page, title);
    await this.#measure(() => this.#page.keyboard.press('Enter'), { [what]: signs });
  }

  async enter(what: string, signs: readonly Sign[]): Promise<void> {
    await this.#page.waitForTimeout(READ_MS);
    await this.#measure(() => this.#page.keyboard.press('Enter'), { [what]: signs });
  }

  click(what: string, target: Locator, signs: readonly Sign[]): Promise<void> {
    return this.clickFor(target, { [what]: signs });
  }

  async clickFor(target: Locator, waits: Waits): Promise<void> {
    await this.#page.waitForTimeout(READ_MS);
    await target.hover();
    await this.#page.mouse.down();
    await this.#measure(() => this.#page.mouse.up(), waits);
  }

  async #measure(act: () => Promise<void>, waits: Waits): Promise<void> {
    const startMs = Date.now();
    const [, ...ends] = await Promise.all([
      act(),
      ...Object.values(waits).map((signs) => whenShown(this.#page, signs)),
    ]);
    Object.keys(waits).forEach((what, index) => this.waits.set(what, Number(ends[index]) - startMs));
  }
}
