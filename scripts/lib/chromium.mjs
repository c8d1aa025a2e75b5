// Finds a Chromium for tests, or installs it with apt-get.
import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { homedir } from 'node:os';
import path from 'node:path';
import { installWithApt } from './apt.mjs';
import { findProgram } from './programs.mjs';

/** The headless shell needs less CPU time, because it draws no toolbar for each window. */
const names = [
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome-stable',
  'google-chrome',
  'chrome',
  'microsoft-edge',
];

const applications = [
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
  ...[process.env.ProgramFiles, process.env['ProgramFiles(x86)']].flatMap((folder) =>
    folder
      ? [
          path.join(folder, 'Google/Chrome/Application/chrome.exe'),
          path.join(folder, 'Microsoft/Edge/Application/msedge.exe'),
        ]
      : [],
  ),
];

/** Finds an installed browser: CHROMIUM, then PATH, then Playwright's folder. Returns its path, or undefined. */
export async function findChromium() {
  const named = process.env.CHROMIUM;
  if (named) {
    if (existsSync(named)) return named;
    throw new Error(`CHROMIUM names ${named}, which does not exist.`);
  }
  for (const name of names) {
    const found = findProgram(name);
    if (found) return found;
  }
  for (const application of applications) if (existsSync(application)) return application;
  return findPlaywrightChromium();
}

async function findPlaywrightChromium() {
  const folder = process.env.PLAYWRIGHT_BROWSERS_PATH ?? path.join(homedir(), '.cache/ms-playwright');
  const builds = (await readdir(folder).catch(() => [])).filter((name) => name.startsWith('chromium-')).sort();
  const file = path.join(folder, builds.at(-1) ?? '', 'chrome-linux/chrome');
  return builds.length > 0 && existsSync(file) ? file : undefined;
}

/**
 * Like findChromium, but installs the distribution's package if there is no browser. Throws an error if that is not
 * possible.
 */
export async function ensureChromium(say) {
  const found = await findChromium();
  if (found) return found;
  const install = (name) => installWithApt([name, 'fonts-dejavu-core', 'fonts-liberation'], say);
  // Ubuntu has no package of the headless shell.
  const problem = (await install('chromium-headless-shell')) && (await install('chromium'));
  const now = await findChromium();
  if (!now) throw new Error(`Chromium or Chrome was not found. Install it, or set CHROMIUM to its path. ${problem}`);
  return now;
}

/** Returns a `Browser` of Playwright, with a new profile. */
export async function launchChromium() {
  const { chromium } = await import('playwright-core');
  const executablePath = await findChromium();
  return chromium.launch({ executablePath, headless: true, timeout: 180_000, args: ['--no-sandbox', '--disable-gpu'] });
}

/** Returns a `BrowserContext` of Playwright for the ordinary profile in `folder`. */
export async function openChromiumProfile(folder, args = ['--no-sandbox', '--disable-gpu']) {
  const { chromium } = await import('playwright-core');
  const options = {
    executablePath: await findChromium(),
    timeout: 180_000,
    args,
    viewport: { width: 1366, height: 768 },
  };
  return chromium.launchPersistentContext(folder, { ...options, reducedMotion: 'reduce' });
}
