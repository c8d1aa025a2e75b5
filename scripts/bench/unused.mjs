// Measures the memory of VS Code's extension host in a project that has YAML files but no manifest, with and without
// the extension.
import { mkdir, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { ensureChromium } from '../lib/chromium.mjs';
import { installCodeServer } from '../lib/code-server-install.mjs';
import { mustRun } from '../lib/exec.mjs';
import { extensionId } from '../lib/manifest.mjs';
import { vsixFile } from '../lib/paths.mjs';
import { withVscode } from '../lib/session.mjs';
import { launchBrowser, openWorkbench } from '../lib/workbench.mjs';
import { median } from './median.mjs';
import { packSmallExtension } from './vscode.mjs';

const OPENED = {
  'compose.yaml': 'services:\n  web:\n    image: nginx\n',
  'ci.yml': 'on: push\njobs:\n  test:\n    runs-on: ubuntu-latest\n',
  'openapi.yaml': 'openapi: 3.1.0\ninfo:\n  title: Shop\n',
  'catalog-info.yaml': 'apiVersion: backstage.io/v1alpha1\nkind: Component\nmetadata:\n  name: shop\n',
};
const CLOSED = Array.from({ length: 150 }, (_, index) => [`texts-${index}.yaml`, '- greeting: Hello\n'.repeat(100)]);

/**
 * It runs in the same process, with and without us. It collects the garbage, which otherwise moves the figure by 20 MB.
 */
const PROBE = `const vscode = require('vscode');
exports.activate = async () => {
  for (const name of ${JSON.stringify(Object.keys(OPENED))}) {
    const uri = vscode.Uri.joinPath(vscode.workspace.workspaceFolders[0].uri, name);
    await vscode.window.showTextDocument(uri, { preview: false });
    await vscode.commands.executeCommand('vscode.executeHoverProvider', uri, new vscode.Position(0, 1));
  }
  await vscode.extensions.getExtension('${extensionId}')?.activate();
  const sleep = require('timers/promises').setTimeout;
  await sleep(30000);
  require('v8').setFlagsFromString('--expose-gc');
  require('vm').runInNewContext('gc')({ type: 'major', execution: 'sync', flavor: 'last-resort' });
  await sleep(3000);
  vscode.window.setStatusBarMessage('Resident bytes: ' + process.memoryUsage.rss());
};`;

export async function measureUnused({ quick, say }) {
  await installCodeServer(say);
  await mustRun(process.execPath, ['scripts/release/package.mjs', '--built']);
  const probe = await packSmallExtension(PROBE, 'onStartupFinished');
  const browser = await launchBrowser(await ensureChromium(say));
  const rounds = [];
  try {
    while (rounds.length < (quick ? 1 : 5))
      rounds.push([await megabytes(browser, [probe, vsixFile]), await megabytes(browser, [probe])]);
  } finally {
    await browser.close();
    await rm(path.dirname(probe), { recursive: true, force: true });
  }
  const [own, without] = [0, 1].map((side) => median(rounds.map((round) => round[side])));
  return [
    {
      what: 'memory of the extension host in a project without manifests',
      measured: `${own.toFixed(1)} MB`,
      against: `without us: ${without.toFixed(1)} MB`,
      ratio: `${own < without ? '' : '+'}${(own - without).toFixed(1)} MB`,
      aim: '< +10 MB',
      met: own - without < 10,
    },
  ];
}

function megabytes(browser, vsixFiles) {
  return withVscode({ vsixFiles }, async ({ profile, server }) => {
    const folder = path.join(profile.folder, 'other-project');
    await mkdir(folder);
    for (const [name, text] of [...Object.entries(OPENED), ...CLOSED]) await writeFile(path.join(folder, name), text);
    const { page, context } = await openWorkbench(browser, server, { folder });
    const shown = page.locator('.statusbar-item', { hasText: 'Resident bytes' }).textContent();
    return Number(/\d+/.exec(await shown.finally(() => context.close()))?.[0]) / 1e6;
  });
}
