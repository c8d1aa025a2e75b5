// Actions of a user in VS Code's workbench: open files, type, click CodeLenses, read trees.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type { Frame, Locator, Page } from 'playwright-core';
import { pathTo } from '../command-paths.ts';

/** Enough for every action, even on a slow and busy computer. Pages have the same default timeout. */
const TIMEOUT_MS = 180_000;
/** The timeout of the first attempt. Each further attempt has twice the timeout of the one before. */
const FIRST_ATTEMPT_MS = 5_000;
/** How long a command may take to show its list or input box. */
const FIRST_ANSWER_MS = 20_000;

/**
 * Repeats `act` with longer timeouts until it succeeds. It fails if the window is busy, or if another part of it takes the focus.
 * `afterFailure` runs after each failed attempt.
 */
export async function retry(
  act: (timeout: number) => Promise<unknown>,
  { afterFailure }: { readonly afterFailure?: () => Promise<unknown> } = {},
): Promise<void> {
  for (let timeout = FIRST_ATTEMPT_MS; ; timeout *= 2) {
    try {
      await act(timeout);
      return;
    } catch (error) {
      if (timeout >= TIMEOUT_MS) throw error;
      const causes = stripVTControlCharacters(String(error)).match(
        /^\w*Error.*|waiting for locator.*|<.*intercepts.*|element (is not|was).*/gm,
      );
      console.log(`     repeats an action: ${[...new Set(causes)].join('; ')}`);
      await afterFailure?.();
    }
  }
}

/** The text of a row to pick, a text that filters the list, or the text for the input box that shows `prompt`. */
type Answer = string | { readonly search: string } | { readonly prompt: string; readonly text: string };

/** Runs a command from the palette, or from its picker. Reopens the palette if the command is not registered yet. */
export function runCommand(page: Page, title: string, ...answers: readonly Answer[]): Promise<void> {
  const [own, picked] = pathTo(title) ?? [];
  const entry = own === undefined ? title : `Kubelab: ${own}`;
  const rows = page.locator('.quick-input-widget:visible .monaco-list-row');
  const open = async (timeout: number): Promise<void> => {
    await page.keyboard.press('F1');
    await page.locator('.quick-input-widget:visible input').first().fill(`>${entry}`, { timeout });
    await clickRow(rows.filter({ hasText: entry }).first(), timeout);
    if (picked === undefined) return;
    const row = rows.filter({ has: page.getByText(picked, { exact: true }) });
    await clickRow(row, timeout);
    // The picker stays until the extension closes it, and must not get the next answer.
    await row.waitFor({ state: 'hidden' });
  };
  return answerQuestions(page, open, answers);
}

/** In a busy window, a click can time out although it has arrived. It gets more time, so that no command runs twice. */
async function clickRow(row: Locator, timeout: number): Promise<void> {
  await row.waitFor({ timeout });
  await row.click({ timeout: Math.max(timeout, FIRST_ANSWER_MS) });
}

/** A page that had the focus can take it back late, which closes the list or box and cancels the command. Then `open` runs again. */
export function answerQuestions(page: Page, open: (timeout: number) => Promise<unknown>, answers: readonly Answer[]): Promise<void> {
  return retry(
    async (timeout) => {
      await open(timeout);
      // A command that is only slow must not run twice.
      for (const answer of answers) await give(page, answer, Math.max(timeout, FIRST_ANSWER_MS));
    },
    { afterFailure: () => page.keyboard.press('Escape') },
  );
}

async function give(page: Page, answer: Answer, timeout: number): Promise<void> {
  const widget = page.locator('.quick-input-widget:visible');
  if (typeof answer === 'string') return widget.locator('.monaco-list-row').filter({ hasText: answer }).first().click({ timeout });
  if ('search' in answer) return widget.locator('.quick-input-box input').fill(answer.search, { timeout });
  const box = widget.filter({ hasText: answer.prompt });
  await box.locator('.quick-input-box input').fill(answer.text, { timeout });
  await box.locator('.quick-input-box input').press('Enter', { timeout });
  // VS Code asks the extension to validate the text first, and cancels the box if another one opens meanwhile.
  await box.waitFor({ state: 'hidden' });
}

/** Opens a file of the workspace by the end of its path. */
export function openFile(page: Page, name: string): Promise<void> {
  // VS Code's search has a stale list of files at first, so it finds a new file only by its whole path.
  const whole = path.join(new URL(page.url()).searchParams.get('folder') ?? '', name);
  const query = existsSync(whole) ? whole : name;
  return retry(
    async (timeout) => {
      // Ctrl+P would go to the shell if our terminal has the focus.
      await page.keyboard.press('F1');
      await page.locator('.quick-input-widget:visible input').first().fill(query, { timeout });
      const hasText = path.basename(name);
      await clickRow(page.locator('.quick-input-list .monaco-list-row').filter({ hasText }).first(), timeout);
      await page.locator('.editor-group-container .tab.active').filter({ hasText }).first().waitFor({ timeout });
    },
    { afterFailure: () => page.keyboard.press('Escape') },
  );
}

export function editorTab(page: Page, name: string): Locator {
  return page.locator('.editor-group-container .tab').filter({ hasText: name }).first();
}

/** The CodeLenses with this text. Those without a command are not links. */
export function codeLens(page: Page, text: string | RegExp): Locator {
  return page.locator('.codelens-decoration > a, .codelens-decoration > span').filter({ hasText: text });
}

/** After a change of tabs, VS Code first shows cached CodeLenses without commands, so this waits for the link. */
export function clickLens(page: Page, text: string | RegExp, effect: (timeout: number) => Promise<unknown>): Promise<void> {
  const lens = page.locator('.codelens-decoration > a').filter({ hasText: text }).first();
  return runOnce(page, () => lens.click(), effect);
}

/**
 * A click without `effect` fails the test, because a second click would hide a command that ignores the first. The one exception is
 * VS Code's own report that it has dropped the command, which happens while it replaces a CodeLens or a quick fix.
 */
async function runOnce(page: Page, click: () => Promise<unknown>, effect: (timeout: number) => Promise<unknown>): Promise<void> {
  const reports = page.locator('.notification-list-item').filter({ hasText: 'Actual command not found' });
  const report = reports.nth(await reports.count());
  await click();
  // The report is gone by the time that the effect has timed out.
  const isDropped = report.waitFor({ timeout: FIRST_ANSWER_MS }).then(
    () => true,
    () => false,
  );
  try {
    await effect(TIMEOUT_MS);
  } catch (error) {
    if (!(await isDropped)) throw error;
    console.log('     repeats an action: VS Code has dropped its command');
    await click();
    await effect(TIMEOUT_MS);
  }
}

/** Chooses an action in the menu of the first row of CodeLenses. The menu is opened again until it has that action. */
export function chooseInLensMenu(page: Page, action: string): Promise<void> {
  const more = page.locator('.codelens-decoration > a').filter({ hasText: 'More…' }).first();
  const open = async (timeout: number): Promise<void> => {
    await more.click();
    const labels = page.locator('.quick-input-widget:visible .monaco-list-row .label-name:visible');
    await clickRow(labels.filter({ hasText: action }).first(), timeout);
  };
  return answerQuestions(page, open, []);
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

/** Holds the mouse over a word until the hover shows `expected`. Retries, because a new CodeLens moves the word. */
export async function hoverText(page: Page, word: string | RegExp, expected: string): Promise<void> {
  await retry(async (timeout) => {
    await page.mouse.move(700, 700);
    await page.locator('.monaco-editor .view-line span span').filter({ hasText: word }).first().hover();
    await page.locator('.monaco-hover').filter({ hasText: expected }).first().waitFor({ timeout });
  });
}

/** Applies the quick fix with this text at the caret. The list is opened again until it has that fix. */
export function quickFix(page: Page, text: string, effect: (timeout: number) => Promise<unknown>): Promise<void> {
  const choose = async (timeout: number): Promise<void> => {
    await page.keyboard.press('Control+.');
    const row = page.locator('.action-widget .monaco-list-row').filter({ hasText: text }).first();
    // Older releases of VS Code cover the list until the mouse moves.
    await row.hover({ force: true, timeout });
    await row.click({ timeout });
  };
  return runOnce(page, () => retry(choose, { afterFailure: () => page.keyboard.press('Escape') }), effect);
}

/** Opens the side bar's view container with this title. */
export async function openSideBar(page: Page, title: string): Promise<void> {
  const item = page
    .locator('.part.activitybar .action-item')
    .filter({ has: page.locator(`[aria-label^="${title}"]`) })
    .first();
  await item.waitFor();
  if (!(await item.evaluate((element) => element.classList.contains('checked')))) await item.locator('a').first().click();
}

export function statusItem(page: Page, text: string | RegExp): Locator {
  return page.locator('.part.statusbar .statusbar-item').filter({ hasText: text }).first();
}

/** The ARIA labels of all visible rows in the trees of the side bar. */
export async function treeRows(page: Page): Promise<readonly string[]> {
  return page.locator('.part.sidebar .monaco-list-row').evaluateAll((rows) => rows.map((row) => row.getAttribute('aria-label') ?? ''));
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
  await retry(
    async (timeout) => {
      await row.click({ button: 'right' });
      // VS Code ignores clicks on a menu that has just opened, but not keys.
      await item.hover({ timeout });
      await item.and(page.locator('.focused')).waitFor({ timeout });
      await page.keyboard.press('Enter');
      await item.waitFor({ state: 'hidden', timeout });
    },
    { afterFailure: () => page.keyboard.press('Escape') },
  );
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

/** Waits until `isExpected` accepts the value that `read` returns. After a timeout, the error names `what` and shows the last value. */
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
    if (Date.now() > deadline) throw new Error(`${what}: not within ${timeoutMs} ms; it was ${JSON.stringify(value)?.slice(0, 1500)}`);
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}
