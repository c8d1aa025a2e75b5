// Looks into containers as a user does it: the address of a Service on this computer, a shell, a log, and forwarded
// ports. It takes screenshots in three themes and at a small size.
import { clusterPage, readyPods } from '../../drive/cluster-page.ts';
import { untilDrawn } from '../../drive/drawn.ts';
import { typeInPanel, untilTerminal } from '../../drive/panel-terminal.ts';
import { applyNew, leaveFirstReplay } from '../../drive/starting-states.ts';
import { takeScreenshots, type VscodeWindow } from '../../drive/vscode-window.ts';
import {
  chooseInLensMenu,
  closeList,
  codeLens,
  editorTab,
  openSideBar,
  runCommand,
  statusItem,
  treeRow,
  webview,
} from '../../drive/workbench-actions.ts';
import { deploymentText } from '../../manifests.ts';
import { test } from '../fixtures.ts';

const small = { width: 1280, height: 720 };
const usual = { width: 1400, height: 900 };

async function takeAll(vscode: VscodeWindow, name: string, prepare?: () => Promise<unknown>): Promise<void> {
  await takeScreenshots(vscode, name, prepare);
  if (vscode.themes === 'none') return;
  await vscode.page.setViewportSize(small);
  await untilDrawn(vscode.page);
  await prepare?.();
  await vscode.shoot(`${name}-1280x720`);
  await vscode.page.setViewportSize(usual);
}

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

test.beforeEach(async ({ vscode, page }) => {
  await applyNew(vscode, 'shop.yaml', `${service}---\n${clock}---\n${deploymentText('shop', 2, 'nginx:1.27')}`);
  await readyPods(await leaveFirstReplay(page), 'shop', 2);
});

test('a Service gets a local port when it is opened, and its CodeLens menu and the tree show that address', async ({
  vscode,
  page,
}) => {
  const frame = await clusterPage(page);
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
  await takeAll(vscode, 'service-address');
  await editorTab(page, 'shop.yaml').click();
  await chooseInLensMenu(page, 'More…');
  await page.locator('.quick-input-widget').getByText('Open its page on this computer').waitFor();
  await closeList(page);
  await chooseInLensMenu(page, 'Why?');
  await frame.getByRole('button', { name: 'Open My App', exact: true }).first().waitFor();
  await takeAll(vscode, 'service-selected');
  await frame.locator('.explain-button').click();
  await page.keyboard.press('Escape');
});

test('Open Shell runs typed commands, and says how the shell has ended', async ({ vscode, page }) => {
  await runCommand(page, 'Open Shell', 'shop-');
  await untilTerminal(page, '# ');
  await typeInPanel(page, 'curl -s http://shop | head -4\n', 'Welcome to nginx');
  await takeAll(vscode, 'shell');
  await typeInPanel(page, 'exit 3\n', 'exit code 3');
  await takeAll(vscode, 'shell-ended');
  await page.locator('.terminal-wrapper.active .xterm').click();
  await page.keyboard.press('Enter');
});

test('Follow Logs shows new lines, and how the container ended', async ({ vscode, page }) => {
  await runCommand(page, 'Follow Logs', 'clock');
  await untilTerminal(page, 'tick 2');
  await untilTerminal(page, 'exit code 1');
  await takeAll(vscode, 'logs');
});

test('Port Forward shows in the status bar, and lists the port among the forwarded ones', async ({ vscode, page }) => {
  // nginx needs no declared port, so the command asks for one.
  await runCommand(page, 'Port Forward', 'shop-', { prompt: 'Which port does', text: '80' });
  await statusItem(page, /cluster.*shop-/).waitFor();
  await takeAll(vscode, 'forward');
  await page.keyboard.press('Escape');
  const list = async (): Promise<void> => {
    await runCommand(page, 'Show Forwarded Ports');
    await page.locator('.quick-input-list .monaco-list-row').filter({ hasText: '127.0.0.1' }).first().waitFor();
  };
  await takeAll(vscode, 'forwards', list);
  await page.keyboard.press('Escape');
});
