// Checks the café's opening day in the web app, and measures when its film starts and how many frames it gets.
import type { Page } from 'playwright-core';
import { PageTab } from '../web-app/driver.ts';

export { serveSite } from '../web-app/driver.ts';

/** The rush and the release, which are the acts with the most dots and the most changes. */
const WATCHED_MS = 22_000;

export async function watchFilm(
  page: Page,
  url: string,
): Promise<Record<'firstActMs' | 'checkMs' | 'perSecond', number>> {
  const tab = new PageTab(page);
  await page.goto(`${url}#/lesson/cafe-opening-day`);
  await tab.lesson.getByRole('radio').first().check();
  for (const name of [/ answer$/, 'Next task']) await tab.press(name);
  await tab.press('Check my files');
  const clickedMs = performance.now();
  const msUntil = async (selector: string): Promise<number> => {
    await tab.cluster.locator(selector).waitFor();
    return Math.round(performance.now() - clickedMs);
  };
  const firstActMs = await msUntil('kl-film');
  const checkMs = await msUntil('.acts:not(:has(.act-coming))');
  await tab.cluster.locator('.act').first().click();
  const play = tab.cluster.getByRole('button', { name: 'Play film' });
  // On a slow computer, the film has already paused at its failure.
  if (await play.isVisible()) await play.click();
  const perSecond = await tab.cluster.locator('kl-film').evaluate(async (_, watchedMs) => {
    const startMs = performance.now();
    let frames = 0;
    for (; performance.now() - startMs < watchedMs; frames++) await new Promise(requestAnimationFrame);
    return (1000 * frames) / (performance.now() - startMs);
  }, WATCHED_MS);
  return { firstActMs, checkMs, perSecond };
}
