// Tests two windows of VS Code on the same folder. Each has a separate cluster, also for clients outside VS Code and in
// terminals.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { ask, configMaps } from '../suite/served.ts';
import { runCommand, statusItem, until } from './workbench-actions.ts';
import type { Step, StepContext } from './step.ts';

export const twoWindows: readonly Step[] = [
  {
    name: 'two windows on the same folder have separate clusters, ports, kubeconfigs and terminals',
    async act(context) {
      const { page } = context;
      const other = await openWindow(page);
      try {
        await runCommand(other, 'Serve the Cluster to kubectl');
        const ports = await Promise.all([page, other].map(portOf));
        if (ports[0] === ports[1]) throw new Error(`both are served on port ${ports[0]}`);
        const [one = '', two = ''] = [
          await kubeconfigInTerminal(context, page, 'one'),
          await kubeconfigInTerminal(context, other, 'two'),
        ];
        await context.shoot('18-second-window-dark', other);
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
      await runCommand(page, 'Terminal: Kill All Terminals');
    },
  },
];

/** Opens a second window with the same address and profile, and without open editors. */
async function openWindow(page: Page): Promise<Page> {
  const context = await page
    .context()
    .browser()
    ?.newContext({ viewport: { width: 1400, height: 900 }, reducedMotion: 'reduce' });
  if (context === undefined) throw new Error('the page has no browser that could open a second window');
  context.setDefaultTimeout(180_000);
  const other = await context.newPage();
  await other.goto(page.url(), { waitUntil: 'domcontentloaded' });
  await other.locator('.part.statusbar .statusbar-item').first().waitFor();
  return other;
}

async function portOf(page: Page): Promise<string> {
  const item = statusItem(page, /kubectl :\d+/);
  await item.waitFor();
  return /:(\d+)/.exec(await item.innerText())?.[1] ?? '';
}

/** Returns the value of KUBECONFIG in a new terminal of this window. */
async function kubeconfigInTerminal({ folder }: StepContext, page: Page, name: string): Promise<string> {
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
