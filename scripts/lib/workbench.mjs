// Opens VS Code in a browser for tests.
import { chromium } from 'playwright-core';
import { workbenchUrl } from './code-server.mjs';
import { makeLean } from './lean-vscode.mjs';

export const browserFlags = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--disable-dev-shm-usage',
  '--force-color-profile=srgb',
  // Only local connections: other host names fail at once instead of after a timeout.
  '--host-resolver-rules=MAP * ~NOTFOUND , EXCLUDE 127.0.0.1 , EXCLUDE localhost , EXCLUDE *.localhost',
];

/** Longer than any step takes on a slow and busy computer. */
const timeoutMs = 180_000;

export function launchBrowser(executablePath, flags = []) {
  return chromium.launch({ executablePath, headless: true, timeout: timeoutMs, args: [...browserFlags, ...flags] });
}

/**
 * Opens `folder` in a new window and waits until it is ready. Calls `before(page)` before the page loads.
 * With '' as the folder, the server chooses it. `problems` in the result receives the errors in the window's console.
 */
export async function openWorkbench(
  browser,
  server,
  { folder, payload = [], viewport = { width: 1400, height: 900 }, before = undefined, isLean = false },
) {
  const context = await browser.newContext({ viewport, reducedMotion: 'reduce' });
  context.setDefaultTimeout(timeoutMs);
  if (isLean) await makeLean(context);
  const page = await context.newPage();
  const problems = [];
  page.on('console', (message) => {
    if (message.type() === 'error') problems.push(message.text());
  });
  page.on('pageerror', (error) => problems.push(`${error.message}\n${error.stack ?? ''}`));
  await before?.(page);
  const quiet = [
    ['skipWelcome', 'true'],
    ['skipReleaseNotes', 'true'],
  ];
  await page.goto(folder === '' ? server.url : workbenchUrl(server, folder, [...quiet, ...payload]), {
    waitUntil: 'domcontentloaded',
  });
  await page.locator('.monaco-workbench').waitFor();
  await page.locator('.part.statusbar .statusbar-item').first().waitFor();
  return { context, page, problems };
}

const windowParts = {
  'active tab': '.editor-group-container.active .tab.active',
  'visible tabs': '.tab.active',
  CodeLenses: '.codelens-decoration',
  'side bar': '.part.sidebar .monaco-list-row',
  'status bar': '.statusbar-item',
  messages: '.notification-list-item-message, .monaco-dialog-box',
  list: '.quick-input-widget:visible .monaco-list-row',
};

/** What the window shows, for a log that is read without its screenshots. */
export async function windowText(page) {
  const lines = Object.entries(windowParts).map(async ([name, selector]) => {
    const texts = await page.locator(selector).allTextContents();
    return `${name}: ${texts.join(' · ').replace(/\s+/g, ' ').slice(0, 500)}`;
  });
  return (await Promise.all(lines)).join('\n');
}
