// A window of VS Code that a test or a script operates, and its screenshots in three themes.
import type { Page } from 'playwright-core';
import { untilDrawn } from './drawn.ts';
import { closeList, runCommand } from './workbench-actions.ts';

export interface VscodeWindow {
  readonly page: Page;
  /** The workspace on disk. */
  readonly folder: string;
  /** Where VS Code keeps its settings and backups. Undefined in VS Code for the web. */
  readonly userData?: string | undefined;
  /** The folder for screenshots. */
  readonly screenshots: string;
  /** The themes of the screenshots. The window starts in the dark one, and a change takes several seconds. */
  readonly themes: 'all' | 'dark' | 'none';
  /** Saves NAME.png, unless the run takes no screenshots. */
  readonly shoot: (name: string, window?: Page) => Promise<unknown>;
}

/** The name of each theme in VS Code's list, and the CSS class of the workbench with this theme. */
const themes = {
  dark: { label: 'Dark Modern', className: 'vs-dark' },
  light: { label: 'Light Modern', className: 'vs' },
  contrast: { label: 'Dark High Contrast', className: 'hc-black' },
  contrastLight: { label: 'Light High Contrast', className: 'hc-light' },
} as const;

/**
 * Takes screenshots in the light, high contrast and dark theme, as NAME-light.png and so on, and leaves the dark theme
 * on. `prepare` runs before each screenshot. It restores what a change of theme closes, such as a hover.
 */
export async function takeScreenshots(
  vscode: VscodeWindow,
  name: string,
  prepare: () => Promise<unknown> = () => Promise.resolve(),
): Promise<void> {
  for (const theme of vscode.themes !== 'all' ? (['dark'] as const) : (['light', 'contrast', 'dark'] as const)) {
    if (vscode.themes !== 'all') await keepTheme(vscode);
    else await changeTheme(vscode, theme);
    await prepare();
    await vscode.shoot(`${name}-${theme}`);
  }
}

/** Closes lists and hovers, as a change of theme does. */
async function keepTheme({ page }: VscodeWindow): Promise<void> {
  await closeList(page);
  await page.mouse.move(720, 890);
  await untilDrawn(page);
}

/**
 * Uses the command palette, because the workbench in the browser does not always notice a change of its settings file.
 */
export async function changeTheme({ page }: VscodeWindow, theme: keyof typeof themes): Promise<void> {
  const { label, className } = themes[theme];
  await runCommand(page, 'Preferences: Color Theme');
  await page.locator('.quick-input-list .monaco-list-row').filter({ hasText: 'Monokai' }).first().waitFor();
  await page.locator('.quick-input-widget:visible input').first().fill(label);
  await page.locator('.quick-input-list .monaco-list-row').filter({ hasText: label }).first().click();
  await page.locator(`.monaco-workbench.${className}`).first().waitFor();
  await page.locator('.quick-input-widget').waitFor({ state: 'hidden' });
  // Move the mouse to a place without a hover.
  await page.mouse.move(720, 890);
  await untilDrawn(page);
}
