// Gives a test file Chromium and a server for the built page, and each of its tests a new profile. A failure leaves
// screenshots in out/.
import type { Browser, BrowserContext, BrowserContextOptions } from 'playwright-core';
import { afterAll, afterEach, beforeAll } from 'vitest';
import { requireFreshBuild } from '../../../lab-cluster/testing/fresh-build.ts';
import { needs } from '../../../lab-cluster/testing/skip.ts';
import { findChromium, launchChromium } from '../../../scripts/lib/chromium.mjs';
import { isPageBuilt, newProfile, PAGE_FOLDER, PageTab, type Site, serveSite } from './driver.ts';

const executable = await findChromium();

export const needsPage = needs({ Chromium: executable, '`npm run tool -- page`': isPageBuilt });

/** Call this once, at the top of a test file. */
export function usePage() {
  let browser: Browser | undefined;
  let served: Site | undefined;
  let current: BrowserContext | undefined;
  beforeAll(() => requireFreshBuild(`${PAGE_FOLDER}/index.html`, 'npm run tool -- page'));
  afterEach(async ({ task }) => {
    for (const [index, page] of (task.result?.state === 'fail' ? (current?.pages() ?? []) : []).entries())
      await page
        .screenshot({ path: `out/page-failures/${task.name.slice(0, 40).replace(/\W+/g, '-')}-${index + 1}.png` })
        .catch(() => undefined);
    await current?.close();
    current = undefined;
  });
  afterAll(async () => {
    await browser?.close();
    served?.close();
  });
  const site = async (): Promise<Site> => (served ??= await serveSite());
  /** The options count at the first call in a test. */
  const profile = async (options?: BrowserContextOptions): Promise<BrowserContext> =>
    (current ??= await newProfile((browser ??= await launchChromium()), options));
  /** Opens a tab. `address` is relative to the page, for example `#/playground`. */
  const openPage = async (address = '', options?: BrowserContextOptions): Promise<PageTab> =>
    PageTab.open(await profile(options), new URL(address, (await site()).url).href);
  return { site, profile, openPage };
}
