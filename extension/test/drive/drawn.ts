// Waits until the window is ready for a screenshot. Webviews get a new size or theme later than the workbench.
import type { Page } from 'playwright-core';
import { until, webviews } from './workbench-actions.ts';

/** The classes of the workbench, and the kinds of theme that webviews get with them. */
const themeKinds = {
  'hc-black': 'vscode-high-contrast',
  'hc-light': 'vscode-high-contrast-light',
  'vs-dark': 'vscode-dark',
  vs: 'vscode-light',
};

/**
 * The workbench fills the window, all visible webviews have its theme, and their sizes are the same in two frames that
 * follow each other.
 */
export async function untilDrawn(page: Page): Promise<void> {
  let before = '';
  const read = async (): Promise<string> => {
    const { fillsWindow, classes } = await page.evaluate(afterNextFrame);
    if (!fillsWindow) return 'the workbench has another size than the window';
    const theme = Object.entries(themeKinds).find(([name]) => classes.includes(name))?.[1];
    const views = await Promise.all(
      webviews(page).map((frame) => frame.evaluate(lookOfWebview).catch(() => undefined)),
    );
    const visible = views.filter((view) => view !== undefined);
    if (visible.some((view) => view.theme !== theme)) return 'a webview has another theme';
    const now = JSON.stringify(visible);
    const isSame = now === before;
    before = now;
    return isSame ? '' : `the webviews change: ${now}`;
  };
  await until('a finished layout', read, (obstacle) => obstacle === '');
}

/** It runs in the window. */
async function afterNextFrame(): Promise<{ readonly fillsWindow: boolean; readonly classes: readonly string[] }> {
  await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
  const statusBar = document.querySelector('.part.statusbar')?.getBoundingClientRect();
  const fillsWindow =
    Math.abs((statusBar?.bottom ?? 0) - innerHeight) < 16 && Math.abs((statusBar?.right ?? 0) - innerWidth) < 16;
  return { fillsWindow, classes: [...(document.querySelector('.monaco-workbench')?.classList ?? [])] };
}

/** It runs in a webview. Undefined if that is hidden. */
function lookOfWebview(): { readonly theme: string | undefined; readonly sizes: readonly number[] } | undefined {
  if (innerWidth === 0 || innerHeight === 0) return undefined;
  return {
    theme: document.body.dataset['vscodeThemeKind'],
    sizes: [innerWidth, innerHeight, document.documentElement.scrollHeight],
  };
}
