// Gives a test a server for the built page, and a browser profile on the disk. A failure leaves a screenshot in out/.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { openChromiumProfile } from '../../../scripts/lib/chromium.mjs';
import { openFirefoxProfile } from '../../../scripts/lib/firefox.mjs';
import { serveSite } from '../web-app/driver.ts';
import { onTestFinished, test } from '../web-app/page-tests.ts';
import { startDriver } from '../web-app/webkit.ts';
import { playwrightBrowser, WebProfile } from './web-profile.ts';
import { launchWebKit } from './webkit-browser.ts';

export async function testProfile(engine = 'chromium') {
  if (!['chromium', 'firefox', 'webkit'].includes(engine))
    throw new Error(`The browser must be chromium, firefox or webkit, not ${engine}.`);
  const [site, folder] = [await serveSite(), mkdtempSync(path.join(tmpdir(), 'kubelab-profile-'))];
  onTestFinished(() => {
    site.close();
    rmSync(folder, { recursive: true, force: true, maxRetries: 20 });
  });
  const driver = engine === 'webkit' ? await startDriver() : undefined;
  const open = engine === 'firefox' ? openFirefoxProfile : openChromiumProfile;
  const profile = new WebProfile(
    () => (driver === undefined ? open(folder).then(playwrightBrowser) : launchWebKit(driver, folder)),
    site.url,
  );
  onTestFinished(async () => {
    // Playwright traces only Chromium.
    const info = test.info();
    if (info.status === 'failed') await profile.screenshot(info.outputPath('failed.png')).catch(() => undefined);
    await profile.quit();
  });
  return { profile, folder, url: site.url };
}
