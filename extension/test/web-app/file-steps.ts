// What a user of the page does with files, menus and commands.
import { readFileSync } from 'node:fs';
import type { Locator } from 'playwright-core';
import { pathTo } from '../command-paths.ts';
import type { PageTab } from './driver.ts';

/** Waits until the playground shows a file and a prompt. */
export async function ready(opening: PageTab | Promise<PageTab>): Promise<PageTab> {
  const tab = await opening;
  await tab.editor.waitFor();
  await tab.untilTerminalShows('$');
  return tab;
}

export function button({ page }: PageTab, name: string | RegExp): Locator {
  return page.getByRole('button', { name, exact: true });
}

export function message({ page }: PageTab, text: string): Locator {
  return page.locator('.message').filter({ hasText: text }).first();
}

export function fileNames({ page }: PageTab): Promise<string[]> {
  return page
    .locator('.files-tab .file-name[title]')
    .evaluateAll((rows) => rows.map((row) => row.getAttribute('title') ?? ''));
}

/** Types into the open dialog, and presses Enter. */
export async function answer({ page }: PageTab, text: string): Promise<void> {
  await page.locator('dialog[open] input').fill(text);
  await page.keyboard.press('Enter');
}

/** Runs a command from the palette, or from its picker, and answers its questions. */
export async function runCommand(tab: PageTab, title: string, ...answers: readonly string[]): Promise<void> {
  await tab.page.keyboard.press('F1');
  for (const text of [...(pathTo(title) ?? [title]), ...answers]) await answer(tab, text);
}

export async function chooseForFile(tab: PageTab, file: string, item: string): Promise<void> {
  await button(tab, `Actions for ${file}`).click();
  await tab.page.getByRole('menuitem', { name: item, exact: true }).click();
}

/** `open` makes the browser ask for files. */
export async function upload(
  tab: PageTab,
  files: Record<string, string | Buffer>,
  open = () => button(tab, 'Upload').click(),
): Promise<void> {
  const [chooser] = await Promise.all([tab.page.waitForEvent('filechooser'), open()]);
  await chooser.setFiles(
    Object.entries(files).map(([name, content]) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(content) })),
  );
}

/** Uploads a manifest, and waits until the editor shows it. */
export async function openText(tab: PageTab, name: string, text: string): Promise<void> {
  await upload(tab, { [name]: text });
  await tab.page.getByRole('textbox', { name: `Text of ${name}` }).waitFor();
}

export async function downloaded(
  { page }: PageTab,
  start: () => Promise<void>,
): Promise<{ name: string; text: string }> {
  const [file] = await Promise.all([page.waitForEvent('download'), start()]);
  return { name: file.suggestedFilename(), text: readFileSync(await file.path(), 'utf8') };
}

/** Opens Share, and chooses the link to the whole cluster. Without files, that is the only link. */
export async function shareCluster(tab: PageTab): Promise<void> {
  await button(tab, 'Share').click();
  await tab.page.getByRole('dialog', { name: 'Share as a link' }).waitFor();
  for (const choice of await tab.page.getByRole('radio', { name: 'The whole cluster' }).all()) await choice.check();
}
