// Looks into containers as a user does it: the address of a Service on this computer, a shell, a log, and forwarded
// ports. It takes screenshots in three themes and at a small size.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { deploymentText } from '../manifests.ts';
import { untilDrawn } from './drawn.ts';
import { clusterPage, readyPods } from './cluster-page.ts';
import { type Step, type StepContext, takeScreenshots } from './step.ts';
import {
  closeList,
  chooseInLensMenu,
  codeLens,
  editorTab,
  openFile,
  openSideBar,
  runCommand,
  statusItem,
  treeRow,
  until,
  webview,
} from './workbench-actions.ts';

const small = { width: 1280, height: 720 };
const usual = { width: 1400, height: 900 };

async function takeAll(context: StepContext, name: string, prepare?: () => Promise<unknown>): Promise<void> {
  await takeScreenshots(context, name, prepare);
  if (context.themes === 'none') return;
  await context.page.setViewportSize(small);
  await untilDrawn(context.page);
  await prepare?.();
  await context.shoot(`${name}-1280x720`);
  await context.page.setViewportSize(usual);
}

/** The text that the visible terminal shows. */
function terminalText(page: Page): Promise<string> {
  return page
    .locator('.terminal-wrapper.active .xterm-accessibility-tree, .terminal-wrapper.active .xterm-rows')
    .allInnerTexts()
    .then((texts) => texts.join('\n').replaceAll('\u00a0', ' '));
}

async function apply({ page, folder }: StepContext, file: string, text: string): Promise<void> {
  writeFileSync(path.join(folder, file), text);
  await openFile(page, file);
  await codeLens(page, 'Apply').first().waitFor();
  await runCommand(page, 'Apply File');
}

export async function typeInTerminal(page: Page, text: string, expected: string): Promise<void> {
  await page.locator('.terminal-wrapper.active .xterm').click();
  await page.keyboard.type(text);
  await untilTerminal(page, expected);
}

export async function untilTerminal(page: Page, expected: string): Promise<void> {
  await until(
    `“${expected}” in the terminal`,
    () => terminalText(page),
    (text) => text.includes(expected),
  );
}

export const insideContainers: readonly Step[] = [
  {
    name: 'a Service gets a local port when it is opened, and its CodeLens menu and the tree show that address',
    async act(context) {
      const { page } = context;
      await apply(context, 'shop.yaml', `${service}---\n${clock}---\n${deploymentText('shop', 2, 'nginx:1.27')}`);
      const frame = await clusterPage(page);
      await readyPods(frame, 'shop', 2);
      await codeLens(page, /\d:80/).first().waitFor();
      await openSideBar(page, 'Kubelab');
      await treeRow(page, /shop.*Service · 198\./).waitFor();
      await codeLens(page, /Open My App/)
        .first()
        .click();
      const address = (await webview(page, '.app-page')).getByRole('button', { name: 'Open in your browser' });
      const [browserTab] = await Promise.all([page.context().waitForEvent('page'), address.click()]);
      await browserTab.getByRole('heading', { name: 'Welcome to nginx' }).waitFor();
      await browserTab.close();
      await editorTab(page, 'App: shop').click({ button: 'middle' });
      await treeRow(page, /shop.*Service · 127\.0\.0\.1:\d+/).waitFor();
      await takeAll(context, 'service-address');
      await editorTab(page, 'shop.yaml').click();
      await chooseInLensMenu(page, 'More…');
      await page.locator('.quick-input-widget').getByText('Open its page on this computer').waitFor();
      await closeList(page);
      await chooseInLensMenu(page, 'Why?');
      await frame.getByRole('button', { name: 'Open My App', exact: true }).first().waitFor();
      await takeAll(context, 'service-selected');
      await frame.locator('.explain-button').click();
      await page.keyboard.press('Escape');
    },
  },
  {
    name: 'Open Shell runs typed commands, and the cluster view shows the path of their requests',
    async act(context) {
      const { page } = context;
      await runCommand(page, 'Open Shell', 'shop-');
      await untilTerminal(page, '# ');
      await typeInTerminal(page, 'curl -s http://shop | head -4\n', 'Welcome to nginx');
      await takeAll(context, 'shell');
      await typeInTerminal(page, 'exit 3\n', 'exit code 3');
      await takeAll(context, 'shell-ended');
      await page.locator('.terminal-wrapper.active .xterm').click();
      await page.keyboard.press('Enter');
    },
  },
  {
    name: 'Follow Logs shows new lines, and how the container ended',
    async act(context) {
      const { page } = context;
      await runCommand(page, 'Follow Logs', 'clock');
      await untilTerminal(page, 'tick 2');
      await untilTerminal(page, 'exit code 1');
      await takeAll(context, 'logs');
    },
  },
  {
    name: 'Port Forward opens the browser, and lists the port among the forwarded ones',
    async act(context) {
      const { page } = context;
      // nginx needs no declared port, so the command asks for one.
      await runCommand(page, 'Port Forward', 'shop-', { prompt: 'Which port does', text: '80' });
      await statusItem(page, /cluster.*shop-/).waitFor();
      await takeAll(context, 'forward');
      await page.keyboard.press('Escape');
      const list = async (): Promise<void> => {
        await runCommand(page, 'Show Forwarded Ports');
        await page.locator('.quick-input-list .monaco-list-row').filter({ hasText: '127.0.0.1' }).first().waitFor();
      };
      await takeAll(context, 'forwards', list);
      await page.keyboard.press('Escape');
    },
  },
];

const service = `apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  type: LoadBalancer
  selector:
    app: shop
  ports:
    - port: 80
`;

const clock = `apiVersion: v1
kind: Pod
metadata:
  name: clock
spec:
  containers:
    - name: clock
      image: busybox
      command: ['sh', '-c', 'for n in $(seq 1 20); do echo tick $n; sleep 1; done; exit 1']
`;
