// Measures the first screen of the web app: the bytes and the time until it is usable, and the time until Home has a
// running pod.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page, Route } from 'playwright-core';

export { firstPod, newProfile, serveSite } from './first-pod.ts';

const START_BUTTON = 'main .button';

/**
 * Hands out the packs one by one, in the order of the requests. A page that is not usable after `patienceMs` gets the
 * next one.
 */
export async function loadUntilUsable(page: Page, url: string, patienceMs: number): Promise<void> {
  const waiting: Route[] = [];
  await page.route('**/packs/*', (route) => void waiting.push(route));
  await page.goto(url, { waitUntil: 'domcontentloaded' });
  const usable = usableMs(page).then(() => true);
  while (!(await Promise.race([usable, sleep(patienceMs, false)]))) await waiting.shift()?.continue();
}

/** A release without Home is usable when lesson 1 offers Run. */
export function usableMs(page: Page): Promise<number> {
  return Promise.any([shownMs(page, 'home', START_BUTTON), shownMs(page, 'lesson', 'main[aria-busy=false] .run')]);
}

export function homePodMs(page: Page): Promise<number> {
  return shownMs(page, 'home', '.small-cluster [data-state=ready]');
}

/** The milliseconds from opening the page until one of its frames has the element. */
async function shownMs(page: Page, view: string, selector: string): Promise<number> {
  const element = await page.waitForFunction(
    (name) => document.querySelector(`iframe[data-view="kubelab.${name}"]`),
    view,
  );
  const frame = await element.asElement()?.contentFrame();
  const date = await frame?.waitForFunction((wanted) => document.querySelector(wanted) && Date.now(), selector);
  return Number(await date?.jsonValue()) - (await page.evaluate(() => performance.timeOrigin));
}
