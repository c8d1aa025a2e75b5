// Deletes an object and breaks a node with the default settings of a desktop, in an untrusted folder.
import { expect } from '@playwright/test';
import { desktopDefaults } from '../../../../scripts/lib/settings.mjs';
import { barButton, card, chooseAction, clusterPage, clusterView, pastBar } from '../../drive/cluster-page.ts';
import { runWeb } from '../../drive/starting-states.ts';
import {
  chooseInLensMenu,
  chooseInMenu,
  codeLens,
  expandRow,
  giveAnswer,
  openSideBar,
  runCommand,
  treeRow,
  treeRowNamed,
} from '../../drive/workbench-actions.ts';
import { test } from '../fixtures.ts';

test.use({ settings: desktopDefaults, workspace: 'untrusted samples' });

test.beforeEach(async ({ vscode }) => {
  await runWeb(vscode);
});

test('Delete above a Deployment lists its pods in a dialog, and Cancel deletes nothing', async ({ page, shoot }) => {
  const dialog = page.locator('.monaco-dialog-box');
  await chooseInLensMenu(page, 'Delete');
  await dialog.getByText('Delete Deployment web?').waitFor();
  const text = await dialog.innerText();
  if ((text.match(/Pod web-/g) ?? []).length !== 3) throw new Error(`the dialog does not name three pods: ${text}`);
  await shoot('21-delete-dark');
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await dialog.waitFor({ state: 'hidden' });
  await codeLens(page, '3/3 ready').first().waitFor();
});

test('a node is switched off from the tree, and the cluster view follows, rewinds and repairs it', async ({
  page,
  shoot,
}) => {
  await test.step('the menu of a node offers faults, a dialog shows the forecast, and the explorer lists the active fault', async () => {
    await runCommand(page, 'Notifications: Clear All Notifications');
    await openSideBar(page, 'Kubelab');
    await expandRow(page, 'Nodes');
    await chooseInMenu(page, treeRowNamed(page, 'node-1'), 'Inject a Fault…');
    await giveAnswer(page, 'Switch a node off');
    const dialog = page.locator('.monaco-dialog-box');
    await dialog.getByText(/After about \d+ s, node-1 is NotReady/).waitFor();
    await shoot('22-forecast-dark');
    await dialog.getByRole('button', { name: 'Inject Fault' }).click();
    await treeRow(page, 'node-1 is switched off').waitFor();
  });
  await test.step('a node that is off has its countdown in the picture, without a notification, and Skip ahead leads to the eviction', async () => {
    const view = await clusterView(page);
    // The countdown must not run out on a slow computer.
    await barButton(view, 'Pause cluster').click();
    const diagram = view.locator('kl-architecture');
    await diagram.getByRole('img', { name: /^NotReady in 0:\d\d/ }).waitFor();
    await card(view, 'the control plane does not know yet').waitFor();
    expect(await page.locator('.notification-toast').filter({ hasText: 'node-1' }).allInnerTexts()).toEqual([]);
    await shoot('22-countdown-dark');
    await diagram.getByRole('button', { name: 'Skip ahead' }).click();
    await card(view, 'node-1 is NotReady').waitFor();
    await shoot('22-not-ready-dark');
    await barButton(view, 'Skip ahead').click();
    await barButton(view, 'Run cluster').click();
    await card(view, 'web has recovered on other nodes. 1 pod on node-1 is being deleted.').waitFor();
    await shoot('22-evicted-dark');
  });
  await test.step('Continue from here makes a moment before the eviction the present, and the menu keeps the old future', async () => {
    const view = await clusterView(page);
    await view.locator('.time-bar .mark.fault').click();
    await view.locator('.time-bar .step[data-number="2"]').click();
    await chooseAction(view, 'Continue from here');
    await pastBar(view).waitFor({ state: 'detached' });
    await card(view, /node-1 is (?:off|NotReady)/).waitFor();
    await view.locator('.time-bar .mark.due').first().waitFor();
    await view.getByRole('button', { name: 'More', exact: true }).click();
    await view.getByRole('menuitem', { name: /^Return to/ }).waitFor();
    await shoot('22-continued-dark');
    await page.keyboard.press('Escape');
  });
  await test.step('the cluster view marks the fault and repairs it, and the report follows', async () => {
    await chooseInMenu(page, treeRow(page, 'node-1 is switched off'), 'Show Fault Report');
    await page.locator('.monaco-editor').getByText('What happened').first().waitFor();
    await runCommand(page, 'Kubelab: Open Cluster View');
    const view = await clusterPage(page);
    await view.getByRole('img', { name: /^Node node-1, .*off/i }).waitFor();
    await shoot('23-fault-dark');
    await view.getByRole('button', { name: 'Switch node-1 on' }).click();
    await treeRow(page, 'Active faults').waitFor({ state: 'hidden' });
    await page.locator('.monaco-editor').getByText('the fault ended').first().waitFor();
  });
});
