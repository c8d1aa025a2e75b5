// Settings for Playwright Test, which runs the tests in VS Code and in the web app. They need a build.
import { defineConfig } from '@playwright/test';
import { findChromium } from './scripts/lib/chromium.mjs';
import { browserFlags } from './scripts/lib/workbench.mjs';

const executablePath = await findChromium();
const allBelow = (folder: string): string => `${import.meta.dirname}/${folder}/**`;

const inVscode = {
  testDir: 'extension/test/vscode',
  testMatch: '**/*.spec.ts',
  use: {
    viewport: { width: 1400, height: 900 },
    // The fixtures take their own.
    screenshot: 'off',
    launchOptions: { ...(executablePath !== undefined && { executablePath }), args: browserFlags },
  },
} as const;

export default defineConfig({
  // Each run empties its folder, so a run that follows another one names its own with --output.
  outputDir: 'out/test-results',
  // Node strips the types of the simulator's many files much faster than Playwright compiles them.
  build: { external: ['**/lab-cluster/**'] },
  reporter: [['list'], ['./scripts/lib/counts-reporter.mjs']],
  // A browser and its server need two cores.
  workers: 1,
  // A test that fails now and then has found a race.
  retries: 0,
  forbidOnly: true,
  // These timeouts only end tests that would never finish. They are long because the computer may be slow and busy.
  timeout: 900_000,
  expect: { timeout: 120_000 },
  use: {
    actionTimeout: 120_000,
    navigationTimeout: 120_000,
    // A trace has the page before and after each action. A film of the screen would cost too much CPU time.
    trace: { mode: 'retain-on-failure', screenshots: false },
    screenshot: 'only-on-failure',
    viewport: { width: 1366, height: 768 },
    contextOptions: { reducedMotion: 'reduce' },
    launchOptions: { ...(executablePath !== undefined && { executablePath }), args: ['--disable-gpu'] },
  },
  projects: [
    { name: 'vscode', ...inVscode, testIgnore: '**/on-request/**' },
    { name: 'vscode-on-request', ...inVscode, testMatch: '**/on-request/*.spec.ts', default: false },
    { name: 'web', testMatch: '**/*.browser.test.ts', testIgnore: ['.cache', 'dist', 'out'].map(allBelow) },
  ],
});
