// Builds or installs what the parts of the tests need.
import { ensureChromium } from '../lib/chromium.mjs';
import { codeServerObstacle, installCodeServer } from '../lib/code-server-install.mjs';
import { desktopCommand } from '../lib/desktop.mjs';
import { mustRun } from '../lib/exec.mjs';
import { ensureWebkit } from '../lib/webkit.mjs';

/** @typedef {keyof typeof PROVIDERS} Need */
/** @typedef {{ reason: string, isFailure: boolean }} Obstacle */

const isCi = process.env.CI === 'true';

const PROVIDERS = {
  async build() {
    for (const words of [
      ['scripts/build/build.mjs'],
      ['scripts/build/page.mjs', '--built'],
      ['scripts/release/package.mjs', '--built'],
    ])
      await mustRun(process.execPath, words);
  },
  Chromium: () => ensureChromium(console.log),
  // Only root can install it. Elsewhere, the tests in WebKit say that they are skipped.
  WebKit: async () => isCi && process.getuid?.() === 0 && ensureWebkit(console.log),
  async 'VS Code'() {
    const hasOnlyDesktop = codeServerObstacle() !== '' && desktopCommand() !== '';
    if (hasOnlyDesktop) return;
    await ensureChromium(console.log);
    await installCodeServer(console.log);
  },
};

/** @type {Map<Need, Obstacle | undefined>} */
const tried = new Map();

/**
 * Provides one need after the other, because Debian's installer runs only once at a time, and each need only once.
 * Returns the obstacle of each need that it could not provide. A missing program is a failure only in CI.
 * @param {readonly Need[]} needs
 */
export async function provide(needs) {
  for (const need of needs) {
    if (tried.has(need)) continue;
    console.log(`preparing: ${need}`);
    tried.set(need, undefined);
    await PROVIDERS[need]().catch((error) =>
      tried.set(need, { reason: error.message, isFailure: isCi || need === 'build' }),
    );
  }
  return tried;
}
