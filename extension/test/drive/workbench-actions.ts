// Actions of a user in VS Code's workbench: open files, type, click CodeLenses, read trees.
import { existsSync } from 'node:fs';
import type { Frame, Locator, Page } from 'playwright-core';
import { pathTo } from '../command-paths.ts';
import path from 'node:path';

/** Enough for every action, even on a slow and busy computer. Pages have the same default timeout. */
const TIMEOUT_MS = 180_000;
const FIRST_LOOK_MS = 2_000;

/**
 * Waits for an entry of the palette, a menu or a hover. VS Code fills these only when they open, so waiting means
 * opening them again. `look` must change nothing else. What the test then does with the entry, it does once.
 */
export async function untilOffered(entry: Locator, look: (isFirst: boolean) => Promise<unknown>): Promise<void> {
  for (let timeout = FIRST_LOOK_MS; ; timeout *= 2) {
    await look(timeout === FIRST_LOOK_MS);
    try {
      return await entry.waitFor({ timeout });
    } catch (error) {
      if (timeout * 2 >= TIMEOUT_MS) throw error;
    }
  }
}

/** The text of a row to pick, a text that filters the list, or the text for the input box that shows `prompt`. */
type Answer = string | { readonly search: string } | { readonly prompt: string; readonly text: string };

function listRows(page: Page): Locator {
  return page.locator('.quick-input-widget:visible .monaco-list-row');
}

/** Leaves the palette open, and returns the row. */
export async function findInPalette(page: Page, query: string, hasText: string): Promise<Locator> {
  // A webview that has the focus drops keys while it loads. Later it passes them on in this way.
  await page.locator('.monaco-workbench').first().dispatchEvent('keydown', { key: 'F1', code: 'F1', keyCode: 112 });
  const input = page.locator('.quick-input-widget:visible .quick-input-box input');
  const row = listRows(page).filter({ hasText }).first();
  await untilOffered(row, async (isFirst) => {
    if (!isFirst) await input.fill('?');
    await input.fill(query);
  });
  return row;
}

/** Runs a command from the palette, or from its picker. */
export async function runCommand(page: Page, title: string, ...answers: readonly Answer[]): Promise<void> {
  const [own, picked] = pathTo(title) ?? [];
  const entry = own === undefined ? title : `Kubelab: ${own}`;
  await (await findInPalette(page, `>${entry}`, entry)).click();
  if (picked !== undefined) {
    // The list is long, and VS Code draws only the rows in sight.
    await page
      .locator('.quick-input-widget:visible', { hasText: 'More Commands' })
      .getByPlaceholder('What do you want to do?')
      .fill(picked);
    const row = listRows(page).filter({ has: page.getByText(picked, { exact: true }) });
    await row.click();
    // The picker stays until the extension closes it, and must not get the next answer.
    await row.waitFor({ state: 'hidden' });
  }
  for (const answer of answers) await giveAnswer(page, answer);
}

export async function giveAnswer(page: Page, answer: Answer): Promise<void> {
  const widget = page.locator('.quick-input-widget:visible');
  if (typeof answer === 'string') return listRows(page).filter({ hasText: answer }).first().click();
  if ('search' in answer) return widget.locator('.quick-input-box input').fill(answer.search);
  const box = widget.filter({ hasText: answer.prompt });
  await box.locator('.quick-input-box input').fill(answer.text);
  await box.locator('.quick-input-box input').press('Enter');
  // VS Code asks the extension to validate the text first, and cancels the box if another one opens meanwhile.
  await box.waitFor({ state: 'hidden' });
}

/** The tests' lists stay open without the focus, so Escape must go to the list itself. */
export async function closeList(page: Page): Promise<void> {
  const list = page.locator('.quick-input-widget');
  if (await list.isVisible()) await list.locator('.quick-input-box input').press('Escape');
  await list.waitFor({ state: 'hidden' });
}

export async function reload(page: Page): Promise<void> {
  const loaded = page.waitForEvent('load');
  await runCommand(page, 'Developer: Reload Window');
  await loaded;
  await page.locator('.part.statusbar .statusbar-item').first().waitFor();
}

/** Opens a file of the workspace by the end of its path. */
export async function openFile(page: Page, name: string): Promise<void> {
  // VS Code's search has a stale list of files at first, so it finds a new file only by its whole path.
  const whole = path.join(new URL(page.url()).searchParams.get('folder') ?? '', name);
  const hasText = path.basename(name);
  await (await findInPalette(page, existsSync(whole) ? whole : name, hasText)).click();
  await page.locator('.editor-group-container .tab.active').filter({ hasText }).first().waitFor();
}

export function editorTab(page: Page, name: string): Locator {
  return page.locator('.editor-group-container .tab').filter({ hasText: name }).first();
}

/** The CodeLenses with this text. Those without a command are not links. */
export function codeLens(page: Page, text: string | RegExp): Locator {
  return page.locator('.codelens-decoration > a, .codelens-decoration > span').filter({ hasText: text });
}

/** After a change of tabs, VS Code first shows cached CodeLenses without commands, so this waits for the link. */
export function clickLens(page: Page, text: string | RegExp): Promise<void> {
  return page.locator('.codelens-decoration > a').filter({ hasText: text }).first().click();
}

/** Leaves the menu of the first row of CodeLenses open, and returns the action. */
async function findInLensMenu(page: Page, action: string): Promise<Locator> {
  const labels = listRows(page).locator('.label-name:visible');
  const row = labels.filter({ hasText: action }).first();
  await untilOffered(row, async () => {
    await closeList(page);
    await clickLens(page, /^(?:More)?…$/);
    await labels.first().waitFor();
  });
  return row;
}

export async function chooseInLensMenu(page: Page, action: string): Promise<void> {
  await (await findInLensMenu(page, action)).click();
}

/** Places the caret before the first occurrence of `text` that the editor shows, by clicking it. */
export async function clickText(page: Page, text: string): Promise<void> {
  await page.locator('.monaco-editor .view-line span span').filter({ hasText: text }).first().click();
}

/** Replaces the line that contains `text`, but keeps its indentation. Waits until the editor shows the new line. */
export async function typeOver(page: Page, text: string, line: string): Promise<void> {
  await clickText(page, text);
  await page.keyboard.press('End');
  await page.keyboard.press('Shift+Home');
  await page.keyboard.type(line);
  // Close the suggestions, which cover the next line.
  await page.keyboard.press('Escape');
  await page
    .locator('.monaco-editor .view-line')
    .filter({ hasText: line.replaceAll(' ', '\u00a0') })
    .first()
    .waitFor();
}

/** Closes the editor tab with this name, even if it does not have the focus. */
export async function closeTab(page: Page, name: string): Promise<void> {
  const tab = editorTab(page, name);
  await tab.click({ button: 'middle' });
  await tab.waitFor({ state: 'hidden' });
}

/** Holds the mouse over a word until the hover shows `expected`. */
export function hoverText(page: Page, word: string | RegExp, expected: string): Promise<void> {
  return untilOffered(page.locator('.monaco-hover').filter({ hasText: expected }).first(), async () => {
    await page.mouse.move(700, 700);
    await page.locator('.monaco-editor .view-line span span').filter({ hasText: word }).first().hover();
  });
}

/** Applies the quick fix with this text at the caret. */
export async function quickFix(page: Page, text: string): Promise<void> {
  const row = page.locator('.action-widget .monaco-list-row').filter({ hasText: text }).first();
  await untilOffered(row, async (isFirst) => {
    if (!isFirst) await page.keyboard.press('Escape');
    await page.keyboard.press('Control+.');
  });
  // Older releases of VS Code cover the list until the mouse moves.
  await row.hover({ force: true });
  await row.click();
}

/**
 * Opens the side bar's view container with this title, or the Lessons view. Of the two trees of Kubelab, the other one
 * is collapsed.
 */
export async function openSideBar(page: Page, title: string): Promise<void> {
  const iconOf = (name: string): Locator =>
    page
      .locator('.part.activitybar .action-item')
      .filter({ has: page.locator(`[aria-label^="${name}"]`) })
      .first();
  const paneOf = (name: string): Locator =>
    page
      .locator('.part.sidebar .pane')
      .filter({ has: page.locator('.pane-header:visible .title').filter({ hasText: name }) });
  const turn = async (name: string, isOpen: boolean): Promise<void> => {
    const header = paneOf(name).locator('.pane-header');
    if ((await header.getAttribute('aria-expanded')) !== String(isOpen))
      await header.click({ position: { x: 10, y: 10 } });
    await paneOf(name)
      .locator('.pane-body')
      .waitFor({ state: isOpen ? 'attached' : 'detached' });
  };
  await iconOf(title === 'Lessons' ? 'Kubelab' : title).waitFor();
  const item = iconOf(title);
  // The benchmarks also run earlier releases, in which the lessons have an icon.
  if ((await item.count()) === 0) {
    await (await findInPalette(page, '>Focus on Lessons View', 'Focus on Lessons View')).click();
    await paneOf('Lessons').locator('.monaco-list-row').first().waitFor();
    return turn('Resources', false);
  }
  if (!(await item.evaluate((element) => element.classList.contains('checked'))))
    await item.locator('a').first().click();
  if (title !== 'Kubelab') return;
  await page.locator('.part.sidebar > .title h2').filter({ hasText: title }).waitFor();
  if ((await paneOf('Lessons').count()) === 0) return;
  await turn('Resources', true);
  await turn('Lessons', false);
}

export function statusItem(page: Page, text: string | RegExp): Locator {
  return page.locator('.part.statusbar .statusbar-item').filter({ hasText: text }).first();
}

/** The ARIA labels of all visible rows in the trees of the side bar. */
export async function treeRows(page: Page): Promise<readonly string[]> {
  return page
    .locator('.part.sidebar .monaco-list-row')
    .evaluateAll((rows) => rows.map((row) => row.getAttribute('aria-label') ?? ''));
}

export function treeRow(page: Page, text: string | RegExp): Locator {
  return page.locator('.part.sidebar .monaco-list-row').filter({ hasText: text }).first();
}

/** Finds a row by the start of its ARIA label, because the visible text may be truncated. */
export function treeRowNamed(page: Page, name: string): Locator {
  return page.locator(`.part.sidebar .monaco-list-row[aria-label^="${name} "]`).first();
}

/** Expands a row of the tree if it is collapsed, and waits for its children. */
export async function expandRow(page: Page, text: string | RegExp): Promise<void> {
  const row = treeRow(page, text);
  await row.waitFor();
  if ((await row.getAttribute('aria-expanded')) === 'false') await row.locator('.monaco-tl-twistie').click();
  const level = Number(await row.getAttribute('aria-level')) + 1;
  await page.locator(`.part.sidebar .monaco-list-row[aria-level="${level}"]`).first().waitFor();
}

/** Chooses an entry of a row's context menu. */
export async function chooseInMenu(page: Page, row: Locator, entry: string): Promise<void> {
  const item = page.locator('.context-view .action-item, .monaco-menu .action-item').filter({ hasText: entry }).first();
  await untilOffered(item, async (isFirst) => {
    if (!isFirst) await page.keyboard.press('Escape');
    await row.click({ button: 'right' });
  });
  // VS Code ignores clicks on a menu that has just opened, but not keys.
  await item.hover();
  await item.and(page.locator('.focused')).waitFor();
  await page.keyboard.press('Enter');
  await item.waitFor({ state: 'hidden' });
}

/** The inner frame of the webview that contains `selector`. VS Code wraps every webview in two frames. */
export async function webview(page: Page, selector: string): Promise<Frame> {
  const find = async (): Promise<Frame | undefined> => {
    for (const frame of webviews(page)) {
      const count = await frame
        .locator(selector)
        .count()
        .catch(() => 0);
      if (count > 0) return frame;
    }
    return undefined;
  };
  return (await until(`a webview with ${selector}`, find, (frame) => frame !== undefined)) as Frame;
}

export function webviews(page: Page): readonly Frame[] {
  return page.frames().filter((frame) => frame.name() === 'active-frame' || frame.url().includes('fake.html'));
}

/**
 * Waits until `isExpected` accepts the value that `read` returns. After a timeout, the error names `what` and shows the
 * last value.
 */
export async function until<T>(
  what: string,
  read: () => T | Promise<T>,
  isExpected: (value: T) => boolean,
  timeoutMs = TIMEOUT_MS,
): Promise<T> {
  const deadline = Date.now() + timeoutMs;
  for (;;) {
    const value = await read();
    if (isExpected(value)) return value;
    if (Date.now() > deadline)
      throw new Error(`${what}: not within ${timeoutMs} ms; it was ${JSON.stringify(value)?.slice(0, 1500)}`);
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}
