// The fixtures of the tests in a real VS Code. Each test gets its own server, profile, folder and window, because a
// server keeps the extension's storage. Only the browser and the unpacked .vsix are shared.
import { mkdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { test as base, expect, type Page, type TestInfo } from '@playwright/test';
import { codeServerObstacle, installCodeServer } from '../../../scripts/lib/code-server-install.mjs';
import { lastHostLines } from '../../../scripts/lib/code-server.mjs';
import { withLastingVscode } from '../../../scripts/lib/lasting-vscode.mjs';
import { showLeanWindow } from '../../../scripts/lib/lean-vscode.mjs';
import { out } from '../../../scripts/lib/paths.mjs';
import { withVscode } from '../../../scripts/lib/session.mjs';
import { withVscodeWeb } from '../../../scripts/lib/vscode-web.mjs';
import { openWorkbench, windowText } from '../../../scripts/lib/workbench.mjs';
import type { VscodeWindow } from '../drive/vscode-window.ts';
import type { LastingVscode } from '../life/vscode-profile.ts';

/** A test file chooses these with `test.use`. */
interface Options {
  /** They replace the quiet settings of scripts/lib/settings.mjs. Undefined keeps the default of VS Code. */
  readonly settings: Readonly<Record<string, unknown>>;
  /** A folder with the samples, or an empty one. A virtual workspace opens in VS Code for the web, without a server. */
  readonly workspace: 'samples' | 'untrusted samples' | 'empty' | 'virtual';
  /** The window is not painted, and VS Code lacks its extensions for other languages. That saves CPU time. */
  readonly isLean: boolean;
}

interface Fixtures {
  /** Skips the test on a computer for which VS Code's server is not packaged. */
  readonly installation: undefined;
  readonly vscode: VscodeWindow;
  readonly folder: string;
  readonly shoot: VscodeWindow['shoot'];
  /** A VS Code that the test can end and start again. It has no window yet. */
  readonly lasting: LastingVscode;
}

interface Session {
  readonly profile?: { readonly userData: string };
  readonly folder: string;
  readonly server: { readonly url: string };
}

export const themes = wantedThemes(process.env['KUBELAB_SCREENSHOTS']);
const screenshots = path.join(out, 'screenshots');

/** No folder of the profile has `kubelab` in its path, so every error with that name comes from the extension. */
const OWN_ERROR = /Content Security Policy|kubelab|kl-/;

export const test = base.extend<Options & Fixtures>({
  settings: [{}, { option: true }],
  workspace: ['samples', { option: true }],
  isLean: [themes === 'none', { option: true }],

  installation: [
    async ({ playwright: _ }, use, testInfo) => {
      testInfo.skip(codeServerObstacle() !== '', codeServerObstacle());
      await installCodeServer(console.log);
      await use(undefined);
    },
    { auto: true, timeout: 0 },
  ],

  async vscode({ browser, settings, workspace, viewport, isLean }, use, testInfo) {
    const useWindow = async ({ profile, folder, server }: Session): Promise<void> => {
      if (workspace === 'empty') empty(folder);
      const options = { folder, isLean, ...(viewport !== null && { viewport }) };
      const { context, page, problems } = await openWorkbench(browser, server, options);
      const shoot = (name: string, window: Page = page): Promise<void> => saveScreenshot(window, name);
      await use({ page, folder, userData: profile?.userData, screenshots, themes, shoot });
      await attachFailure(testInfo, page, profile);
      await context.close();
      const ownErrors = problems.filter((problem) => OWN_ERROR.test(problem));
      expect(ownErrors, 'errors of the extension in the console of the window').toEqual([]);
    };
    if (workspace === 'virtual')
      return withVscodeWeb({ isLean }, (url: string) => useWindow({ folder: '', server: { url } }));
    return withVscode({ settings, isLean, startsUntrusted: workspace === 'untrusted samples' }, useWindow);
  },
  page: ({ vscode }, use) => use(vscode.page),
  folder: ({ vscode }, use) => use(vscode.folder),
  shoot: ({ vscode }, use) => use(vscode.shoot),

  lasting: ({ isLean }, use, testInfo) =>
    withLastingVscode({ isLean }, async (vscode: LastingVscode) => {
      await use(vscode);
      const page = vscode.pages().at(-1);
      if (page !== undefined) await attachFailure(testInfo, page, vscode);
    }),
});

/** Saves NAME.png, unless the run takes no screenshots. */
export async function saveScreenshot(page: Page, name: string): Promise<void> {
  if (themes !== 'none') await page.screenshot({ path: path.join(screenshots, `${name}.png`) });
}

function wantedThemes(wanted = 'none'): VscodeWindow['themes'] {
  if (wanted === 'none' || wanted === 'dark' || wanted === 'all') return wanted;
  throw new Error(`KUBELAB_SCREENSHOTS must be none, dark or all, not "${wanted}".`);
}

function empty(folder: string): void {
  rmSync(folder, { recursive: true });
  mkdirSync(folder);
}

/** Playwright's own screenshot would be blank, because a lean window is transparent. */
async function attachFailure(testInfo: TestInfo, page: Page, profile: Session['profile']): Promise<void> {
  if (testInfo.status === testInfo.expectedStatus || page.isClosed()) return;
  const file = testInfo.outputPath('window.png');
  await showLeanWindow(page);
  await page.screenshot({ path: file });
  testInfo.attachments.push({ name: 'window', path: file, contentType: 'image/png' });
  await testInfo.attach('texts of the window', { body: await windowText(page) });
  if (profile !== undefined) await testInfo.attach('extension host', { body: lastHostLines(profile).join('\n') });
}
