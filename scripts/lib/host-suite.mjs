// Runs the tests in the extension host of code-server, or of a desktop VS Code.
import { readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { format } from 'node:util';
import { extensionId } from './manifest.mjs';
import { makeProfile, remoteUri, removeProfile } from './code-server.mjs';
import { cache, dist, root } from './paths.mjs';
import { withVscode } from './session.mjs';
import { openWorkbench } from './workbench.mjs';
import { copySamples } from './workspace.mjs';

const suite = path.join(dist, 'test/suite.cjs');

/**
 * Runs a bundled `run()` in the extension host of code-server. `files` (name → text) are added to the workspace with
 * the samples. Resolves to `{ code, lines }`, with code 124 if no test ends within `timeoutMs`.
 */
export async function runInCodeServer(
  browser,
  { tests = suite, settings = {}, files = {}, timeoutMs = 900_000, vsixFiles = undefined, isLean = false } = {},
) {
  return withVscode({ vsixFiles, settings, allowExtensionTests: true, isLean }, async ({ profile, folder, server }) => {
    for (const [name, text] of Object.entries(files)) writeFileSync(path.join(folder, name), text);
    const lines = [];
    let end;
    const ended = new Promise((resolve) => {
      end = resolve;
    });
    const timer = setTimeout(() => end(124), timeoutMs).unref();
    const log = (line) => {
      lines.push(line);
      if (/^(ok|FAIL) /.test(line)) timer.refresh();
    };
    const { context } = await openWorkbench(browser, server, {
      folder,
      isLean,
      payload: [
        // The folder that was installed from the .vsix, so that the tests check the package.
        ['extensionDevelopmentPath', remoteUri(server, installedExtension(profile))],
        ['extensionTestsPath', remoteUri(server, tests)],
      ],
      before: async (page) => {
        await page.exposeFunction('codeAutomationExit', (code) => end(code));
        await page.exposeFunction('codeAutomationLog', (_type, args) => log(format(...args)));
      },
    });
    const code = await ended;
    clearTimeout(timer);
    await context.close();
    return { code, lines };
  });
}

function installedExtension(profile) {
  const name = readdirSync(profile.extensions).find((entry) => entry.startsWith(`${extensionId}-`));
  if (!name) throw new Error('the extension was installed from the .vsix, but its folder was not found');
  return path.join(profile.extensions, name);
}

/** Runs the same tests in a desktop VS Code. Without `executable`, it downloads the newest one. */
export async function runInDesktop(executable) {
  const { runTests } = await import('@vscode/test-electron');
  const profile = makeProfile();
  try {
    const code = await runTests({
      vscodeExecutablePath: executable,
      cachePath: path.join(cache, 'vscode'),
      extensionDevelopmentPath: root,
      extensionTestsPath: suite,
      launchArgs: [
        copySamples(profile.folder),
        '--user-data-dir',
        profile.userData,
        '--extensions-dir',
        profile.extensions,
        '--disable-workspace-trust',
      ],
    });
    return { code, lines: [] };
  } finally {
    removeProfile(profile);
  }
}
