// Reads and operates the terminal in the panel of VS Code.
import type { Page } from 'playwright-core';
import { runCommand, until } from './workbench-actions.ts';

/** Opens the terminal of the simulated computer, and waits for its prompt. */
export async function openTerminal(page: Page): Promise<void> {
  await runCommand(page, 'Kubelab: Open a Terminal');
  await untilTerminal(page, '$');
}

export async function typeInPanel(page: Page, text: string, expected: string): Promise<void> {
  await page.locator('.terminal-wrapper.active .xterm').click();
  await page.keyboard.type(text);
  await untilTerminal(page, expected);
}

export async function untilTerminal(page: Page, expected: string): Promise<void> {
  await until(
    `“${expected}” in the terminal`,
    () => terminalText(page),
    (text) => text.includes(expected),
  );
}

/** The text that the visible terminal shows. */
function terminalText(page: Page): Promise<string> {
  return page
    .locator('.terminal-wrapper.active .xterm-accessibility-tree, .terminal-wrapper.active .xterm-rows')
    .allInnerTexts()
    .then((texts) => texts.join('\n').replaceAll('\u00a0', ' '));
}
