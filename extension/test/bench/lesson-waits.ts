// Measures in the web app how long a learner waits for lesson 1 and for the next one, and starts traffic in a picture.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { whenShown } from '../drive/stopwatch.ts';
import { PageTab } from '../web-app/driver.ts';
import { homePodMs } from './first-visit.ts';

export { serveSite } from '../web-app/driver.ts';

/** A learner needs minutes. By this time, the workers that wait have started, and idle ones have ended. */
const LESSON_MS = 22_000;

/** `throttled` runs each measured wait, which lasts from the click until the lesson has its prompt. */
export async function lessonWaits(
  page: Page,
  url: string,
  throttled: (measure: () => Promise<number>) => Promise<number>,
): Promise<Record<'first' | 'next', number>> {
  const tab = new PageTab(page);
  const waitAfter = async (target: ReturnType<Page['locator']>, folder: string): Promise<number> => {
    const handle = await target.first().elementHandle();
    return throttled(async () => {
      const shown = whenShown(page, [{ selector: '.xterm-rows', text: `${folder}\\s\\$` }]);
      const clickedMs = await handle?.evaluate((element: HTMLElement) => {
        element.click();
        return Date.now();
      });
      return (await shown) - Number(clickedMs);
    });
  };
  await page.goto(url);
  await homePodMs(page);
  const first = await waitAfter(tab.home.locator('main .button'), 'what-a-cluster-is');
  const reading = sleep(LESSON_MS);
  for (const name of ['Run kubectl get', 'Next task', 'Run kubectl create', 'Next task']) await tab.press(name);
  await tab.lesson.getByText('All six run').click();
  for (const name of ['Submit answer', 'Run kubectl scale']) await tab.press(name);
  await reading;
  // Before release 0.36.0, the second lesson was `containers`.
  return {
    first,
    next: await waitAfter(tab.lesson.getByRole('button', { name: 'Start next lesson' }), '(?:tour|containers)'),
  };
}

export async function startTraffic(page: Page, url: string): Promise<void> {
  const tab = new PageTab(page);
  await page.goto(`${url}#/lesson/deployments`);
  await tab.untilTerminalShows('deployments $');
  await tab.type('kubelab traffic start service/web');
  await tab.cluster.locator('.kl-beads path').first().waitFor({ state: 'attached' });
}
