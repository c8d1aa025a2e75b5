// Measures a first visit: until lesson 1 is usable, and until the sample has a ready pod. Page and VS Code get the same
// click.
import type { Page } from 'playwright-core';
import { type Sign, whenShown } from '../drive/stopwatch.ts';
import { PageTab } from '../web-app/driver.ts';

export { newProfile, serveSite } from '../web-app/driver.ts';

const prompt: Sign = { selector: '.xterm-rows', text: '\\$\\s*$' };

/** Returns the milliseconds until the terminal has a prompt and the picture has nodes. It ends after the first task. */
export async function firstLesson(page: Page, url: string): Promise<number> {
  const tab = new PageTab(page);
  await page.goto(url, { waitUntil: 'domcontentloaded' });
  const inFrame = async (view: string, selector: string): Promise<void> => {
    const frame = await (await page.locator(`iframe[data-view="kubelab.${view}"]`).elementHandle())?.contentFrame();
    await frame?.waitForFunction((wanted) => document.querySelector(wanted), selector);
  };
  await whenShown(page, [prompt]);
  await Promise.all([
    inFrame('cluster', '[data-object="nodes/node-3"]'),
    inFrame('lesson', 'main[aria-busy=false] .run'),
  ]);
  const shownMs = Date.now();
  await tab.press('Run kubectl get nodes');
  await tab.untilTerminalShows('node-3');
  return shownMs - (await openedMs(page));
}

/**
 * The page must be opening the sample. `selector` finds its CodeLenses. Returns the milliseconds from opening to the
 * click and to the pod.
 */
export async function firstPod(
  page: Page,
  selector: string,
): Promise<{ readonly applyMs: number; readonly podMs: number }> {
  // An older release, measured beside this one, says "Apply all".
  const apply = /Apply\s(?:File|all)/;
  const applyMs = await whenShown(page, [{ selector, text: apply.source }]);
  await page.locator(selector).filter({ hasText: apply }).click();
  const podMs = await whenShown(page, [{ selector, text: '[123]/3\\sready' }]);
  const startMs = await openedMs(page);
  return { applyMs: applyMs - startMs, podMs: podMs - startMs };
}

function openedMs(page: Page): Promise<number> {
  return page.evaluate(() => performance.timeOrigin);
}
