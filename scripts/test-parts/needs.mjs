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

/**
 * Provides one need after the other, because Debian's installer runs only once at a time. Returns those that it could
 * not provide. A missing program is a failure only in CI.
 * @param {readonly Need[]} needs
 */
export async function provide(needs) {
  /** @type {Map<Need, Obstacle>} */
  const obstacles = new Map();
  for (const need of new Set(needs)) {
    console.log(`preparing: ${need}`);
    await PROVIDERS[need]().catch((error) =>
      obstacles.set(need, { reason: error.message, isFailure: isCi || need === 'build' }),
    );
  }
  return obstacles;
}
