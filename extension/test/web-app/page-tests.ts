// The fixtures of the web app's tests: a server for the built page, and a new browser profile for each test.
import { test as base, type BrowserContext, type BrowserContextOptions } from '@playwright/test';
import { requireFreshBuild } from '../../../lab-cluster/testing/fresh-build.ts';
import { newProfile, PAGE_FOLDER, PageTab, type Site, serveSite } from './driver.ts';

type CleanUp = () => unknown;

/** Opens a tab. `address` is relative to the page, for example `#/playground`. */
export type OpenPage = (address?: string, options?: BrowserContextOptions) => Promise<PageTab>;

interface PageFixtures {
  readonly site: Site;
  /** The profile of this test. The options count at the first call. */
  readonly profile: (options?: BrowserContextOptions) => Promise<BrowserContext>;
  readonly openPage: OpenPage;
  readonly cleanUps: CleanUp[];
}

const cleanUps: CleanUp[] = [];

export const test = base.extend<PageFixtures, { readonly pageFolder: string }>({
  pageFolder: [
    async ({}, use) => {
      requireFreshBuild(`${PAGE_FOLDER}/index.html`, 'npm run tool -- page');
      await use(PAGE_FOLDER);
    },
    { scope: 'worker', auto: true },
  ],
  cleanUps: [
    async ({}, use) => {
      await use(cleanUps);
      for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
    },
    { auto: true },
  ],
  async site({ pageFolder }, use) {
    const site = await serveSite(pageFolder);
    await use(site);
    site.close();
  },
  async profile({ browser }, use) {
    let context: BrowserContext | undefined;
    await use(async (options) => (context ??= await newProfile(browser, options)));
    await context?.close();
  },
  async openPage({ profile, site }, use) {
    await use(async (address = '', options) => PageTab.open(await profile(options), new URL(address, site.url).href));
  },
});

/** Calls `cleanUp` when the running test has ended, even if it has failed. The last one runs first. */
export function onTestFinished(cleanUp: CleanUp): void {
  cleanUps.push(cleanUp);
}
