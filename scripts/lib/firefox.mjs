// Finds or installs a stock Firefox, and drives it with Playwright through WebDriver BiDi.
import { existsSync } from 'node:fs';
import { installWithApt } from './apt.mjs';
import { findProgram } from './programs.mjs';

/** Firefox makes no request of its own with these. */
const QUIET = {
  'app.normandy.enabled': false,
  'app.update.disabledForTesting': true,
  'browser.newtabpage.enabled': false,
  'browser.region.network.url': '',
  'browser.region.update.enabled': false,
  'browser.safebrowsing.downloads.enabled': false,
  'browser.safebrowsing.malware.enabled': false,
  'browser.safebrowsing.phishing.enabled': false,
  'browser.safebrowsing.provider.mozilla.updateURL': '',
  'browser.search.update': false,
  'browser.topsites.contile.enabled': false,
  'datareporting.healthreport.uploadEnabled': false,
  'datareporting.policy.dataSubmissionEnabled': false,
  'dom.push.connection.enabled': false,
  'extensions.getAddons.cache.enabled': false,
  'extensions.systemAddon.update.enabled': false,
  'extensions.update.enabled': false,
  'media.gmp-manager.updateEnabled': false,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'network.dns.disablePrefetch': true,
  // No name resolves and no proxy is asked, so a service that this list lacks reaches no host. Tests use 127.0.0.1.
  'network.dns.disabled': true,
  'network.proxy.type': 0,
  'network.trr.mode': 5,
  'services.settings.server': 'data:,#remote-settings-dummy/v1',
};

/** Finds an installed Firefox: FIREFOX, then PATH. Returns its path, or undefined. */
export function findFirefox() {
  const named = process.env.FIREFOX;
  if (named && !existsSync(named)) throw new Error(`FIREFOX names ${named}, which does not exist.`);
  return named || findProgram('firefox-esr') || findProgram('firefox');
}

/** Like findFirefox, but installs Debian's package if there is none. Throws an error if that is not possible. */
async function ensureFirefox(say) {
  const problem = findFirefox() ? '' : await installWithApt(['firefox-esr'], say);
  const found = findFirefox();
  if (!found) throw new Error(`Firefox was not found. Install it, or set FIREFOX to its path. ${problem}`);
  return found;
}

/** Returns a `Browser` of Playwright, with a new profile. */
export async function launchFirefox() {
  // Playwright 1.65 sends `emulation.setMediaFeaturesOverride`, which Firefox ESR 153 rejects. So this is an earlier
  // release.
  const { firefox } = await import('playwright-for-firefox');
  /** @type {unknown} */
  const browser = await firefox.launch(await launchOptions());
  return /** @type {import('playwright-core').Browser} */ (browser);
}

/** Returns a `BrowserContext` of Playwright for the ordinary profile in `folder`. */
export async function openFirefoxProfile(folder) {
  const { firefox } = await import('playwright-for-firefox');
  /** @type {unknown} */
  const context = await firefox.launchPersistentContext(folder, await launchOptions());
  return /** @type {import('playwright-core').BrowserContext} */ (context);
}

async function launchOptions() {
  return {
    // Playwright's default needs its own build of Firefox.
    channel: 'moz-firefox',
    executablePath: await ensureFirefox(console.log),
    headless: true,
    timeout: 180_000,
    firefoxUserPrefs: QUIET,
    // A released Firefox ignores the address of its settings server without this.
    env: { ...process.env, MOZ_REMOTE_SETTINGS_DEVTOOLS: '1', MOZ_CRASHREPORTER_DISABLE: '1' },
  };
}
