// Takes the screenshot of the web app that media/ has: a call fails, because the Service of the lesson selects no pod.
import type { Browser } from 'playwright-core';
import { newProfile, PageTab, serveSite } from './driver.ts';

export async function takePagePicture(browser: Browser, file: string): Promise<void> {
  const site = await serveSite();
  const profile = await newProfile(browser, { viewport: { width: 1400, height: 900 }, colorScheme: 'dark', reducedMotion: 'reduce' });
  try {
    const tab = await PageTab.open(profile, `${site.url}#/lesson/services`);
    await tab.type('kubectl apply -f service.yaml');
    await tab.cluster.locator('[data-open]').first().waitFor();
    await tab.type('kubectl exec client -- curl -sS web');
    await tab.untilTerminalShows('exit code 7');
    await tab.cluster.locator('.card').getByText('was refused').waitFor();
    await tab.pane.getByText('has no endpoints').first().waitFor();
    await tab.page.screenshot({ path: file });
  } finally {
    await profile.close();
    site.close();
  }
}
