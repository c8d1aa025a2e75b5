// A running Deployment: a deleted pod, its events and its box, a killed scheduler, and a packet to its Service.
import { card, clusterPage, openExplanation, podLabels, readyPods } from '../../drive/cluster-page.ts';
import { runSample } from '../../drive/starting-states.ts';
import { takeScreenshots } from '../../drive/vscode-window.ts';
import {
  chooseInMenu,
  closeTab,
  expandRow,
  runCommand,
  statusItem,
  treeRow,
  treeRowNamed,
  treeRows,
  until,
  webview,
} from '../../drive/workbench-actions.ts';
import { test } from '../fixtures.ts';

test.beforeEach(async ({ page }) => {
  await runSample(page);
});

test('a deleted pod of a Deployment is replaced', async ({ vscode, page }) => {
  const frame = await clusterPage(page);
  const before = await readyPods(frame, 'web', 3);
  await expandRow(page, /^web\s*Deployment/);
  const victim = /web-[\w-]+/.exec(before[0] ?? '')?.[0] ?? '';
  await chooseInMenu(page, treeRowNamed(page, victim), 'Delete');
  await statusItem(page, `kubectl delete pod/${victim}`).waitFor();
  const isReplaced = (labels: readonly string[]): boolean =>
    labels.length === 3 && !labels.some((label) => label.includes(victim));
  await until(`${victim} replaced`, () => podLabels(frame, 'web'), isReplaced);
  await readyPods(frame, 'web', 3);
  await takeScreenshots(vscode, '10-replaced');
});

test('the tree leads to the events and into a pod', async ({ page, shoot }) => {
  await expandRow(page, /^web\s*Deployment/);
  await test.step('a pod shows its node and age, and the events open as a table', async () => {
    await treeRow(page, /node-\d · <?\d+m/).waitFor();
    await treeRowNamed(page, 'Events').click();
    await (await webview(page, '.events')).getByRole('row', { name: 'Scheduled' }).first().waitFor();
    await shoot('10-events-dark');
    await closeTab(page, 'Events');
  });
  await test.step('the button in the row of a pod opens its box, and Back returns', async () => {
    const frame = await clusterPage(page);
    const [label = ''] = await readyPods(frame, 'web', 3);
    const pod = /web-[\w-]+/.exec(label)?.[0] ?? '';
    const row = treeRowNamed(page, pod);
    await row.hover();
    await row.getByRole('button', { name: 'Look Inside' }).click();
    await frame.locator(`.crumb-here[title="Pod ${pod}"]`).waitFor();
    await frame.locator('kl-box text').filter({ hasText: 'nginx' }).first().waitFor();
    await shoot('10-inside-dark');
    await frame.locator('.back').click();
    await frame.locator('kl-architecture').waitFor();
  });
});

test('a killed component is shown as down until it is restarted', async ({ vscode, page }) => {
  await runCommand(page, 'Kill a Component', 'kube-scheduler');
  // The row of the fault moves all other rows.
  await treeRow(page, 'kube-scheduler is killed').waitFor();
  await expandRow(page, 'Control plane');
  await until(
    'the scheduler is down',
    () => treeRows(page),
    (rows) => rows.some((row) => /kube-scheduler.*down/.test(row)),
  );
  await takeScreenshots(vscode, '11-killed');
  await runCommand(page, 'Restart a Component', 'kube-scheduler');
  await until(
    'the scheduler is back',
    () => treeRows(page),
    (rows) => rows.some((row) => /kube-scheduler/.test(row) && !/down/.test(row)),
  );
});

test('the cluster view shows how a packet to a Service reaches a pod, and the answer', async ({
  vscode,
  page,
  shoot,
}) => {
  const frame = await clusterPage(page);
  // VS Code reuses the rows of earlier lists. Their hidden forecasts contain "web", too.
  await runCommand(page, 'Send Request', 'LoadBalancer');
  await card(frame, '200 OK').waitFor();
  await takeScreenshots(vscode, '12-packet');
  await openExplanation(frame);
  await frame.getByText('The packet, hop by hop').click();
  await frame
    .getByText(/KUBE-SEP|DNAT/)
    .first()
    .waitFor();
  await shoot('12-packet-why-dark');
  await frame.locator('.explain-button').click();
  await frame.locator('.back').click();
});
