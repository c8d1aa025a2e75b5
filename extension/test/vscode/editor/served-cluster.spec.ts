// A cluster that is served to kubectl: its port, a write that waits, and a second window on the same folder.
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from '@playwright/test';
import { openWorkbench } from '../../../../scripts/lib/workbench.mjs';
import { card, clusterPage } from '../../drive/cluster-page.ts';
import { runSample } from '../../drive/starting-states.ts';
import { takeScreenshots, type VscodeWindow } from '../../drive/vscode-window.ts';
import { runCommand, statusItem, until } from '../../drive/workbench-actions.ts';
import { ask, configMaps } from '../../suite/served.ts';
import { test } from '../fixtures.ts';

test.beforeEach(async ({ page }) => {
  await runSample(page);
  await runCommand(page, 'Serve the Cluster to kubectl');
  await statusItem(page, /kubectl :\d+/).waitFor();
});

test('a write to the served port is shown as pending while time is paused, and is answered after time resumes', async ({
  vscode,
  page,
  folder,
  shoot,
}) => {
  await takeScreenshots(vscode, '17-served');
  const kubeconfig = findKubeconfig(folder);
  await runCommand(page, 'Notifications: Clear All Notifications');
  await runCommand(page, 'Pause Time');
  await statusItem(page, 'paused').waitFor();
  const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'patient' } };
  const answer = ask(kubeconfig, configMaps, object);
  const frame = await clusterPage(page);
  await card(frame, 'is waiting for a response to').waitFor();
  await statusItem(page, 'request waiting').waitFor();
  await shoot('19-waits-dark');
  await frame.getByRole('button', { name: 'Run cluster' }).click();
  const { status } = await answer;
  if (status !== 201) throw new Error(`the write was answered ${status}`);
  await until(
    'no pending request',
    () => statusItem(page, 'request waiting').count(),
    (count) => count === 0,
  );
  await runCommand(page, 'Stop Serving the Cluster to kubectl');
  await statusItem(page, /kubectl :\d+/).waitFor({ state: 'hidden' });
});

test('two windows on the same folder have separate clusters, ports, kubeconfigs and terminals', async ({
  browser,
  isLean,
  vscode,
  page,
  shoot,
}) => {
  // It has the same address and profile, and no open editors.
  const { page: other } = await openWorkbench(browser, { url: page.url() }, { folder: '', isLean });
  try {
    await runCommand(other, 'Serve the Cluster to kubectl');
    const ports = await Promise.all([page, other].map(portOf));
    if (ports[0] === ports[1]) throw new Error(`both are served on port ${ports[0]}`);
    const [one = '', two = ''] = [
      await kubeconfigInTerminal(vscode, page, 'one'),
      await kubeconfigInTerminal(vscode, other, 'two'),
    ];
    await shoot('18-second-window-dark', other);
    for (const [file, port] of [
      [one, ports[0]],
      [two, ports[1]],
    ] as const) {
      if (!readFileSync(file, 'utf8').includes(`https://127.0.0.1:${port}`))
        throw new Error(`${file} does not contain port ${port}`);
    }
    const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'only-in-two' } };
    const { status } = await ask(two, configMaps, object);
    const [inOne, inTwo] = await Promise.all(
      [one, two].map(async (file) => (await ask(file, configMaps)).body.includes('only-in-two')),
    );
    if (status !== 201 || inOne === true || inTwo !== true)
      throw new Error(`written ${status}, seen in one: ${inOne}, in two: ${inTwo}`);
    for (const file of [one, two]) checkFolderIsLocked(file);
  } finally {
    await other.context().close();
  }
});

/** Finds the kubeconfig in the profile of VS Code, which is in the same parent folder as the workspace. */
function findKubeconfig(folder: string): string {
  const storage = path.join(path.dirname(folder), 'user-data/User/workspaceStorage');
  const found = readdirSync(storage, { recursive: true, encoding: 'utf8' }).find((file) =>
    file.endsWith('/serve/kubeconfig'),
  );
  if (found === undefined) throw new Error(`there is no kubeconfig in ${storage}`);
  return path.join(storage, found);
}

async function portOf(page: Page): Promise<string> {
  const item = statusItem(page, /kubectl :\d+/);
  await item.waitFor();
  return /:(\d+)/.exec(await item.innerText())?.[1] ?? '';
}

/** Returns the value of KUBECONFIG in a new terminal of this window. */
async function kubeconfigInTerminal({ folder }: VscodeWindow, page: Page, name: string): Promise<string> {
  await page.bringToFront();
  await runCommand(page, 'Open a Terminal for Your Own kubectl');
  const prompt = page.locator('.terminal.xterm .xterm-rows').filter({ hasText: /[$#%>]/ });
  await prompt.first().waitFor();
  const output = path.join(path.dirname(folder), `kubeconfig-of-${name}.txt`);
  const read = (): string => (existsSync(output) ? readFileSync(output, 'utf8') : '');
  await page.locator('.terminal.xterm').first().click();
  await page.keyboard.type(`printf '%s\\n' "$KUBECONFIG" > ${output}\n`);
  await until(`a line in ${output}`, read, (text) => text.endsWith('\n'));
  return read().trim();
}

/** Checks that `kubelab serve` rejects a folder that a window uses, and names the process that has locked it. */
function checkFolderIsLocked(kubeconfig: string): void {
  const folder = path.dirname(kubeconfig);
  const { status, stderr } = spawnSync(
    process.execPath,
    [path.resolve('dist/serve/kubelab.cjs'), 'serve', '--port', '0', '--data', folder],
    {
      encoding: 'utf8',
      timeout: 300_000,
    },
  );
  if (status === 0 || !/is held by process \d+/.test(stderr))
    throw new Error(`kubelab serve ended with ${status} and printed: ${stderr}`);
}
