// A manifest that differs from the running Deployment: its diff, and an edit that the API server rejects.
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { card, clusterPage } from '../../drive/cluster-page.ts';
import { runSample } from '../../drive/starting-states.ts';
import { takeScreenshots } from '../../drive/vscode-window.ts';
import {
  chooseInLensMenu,
  clickText,
  codeLens,
  editorTab,
  openFile,
  runCommand,
  typeOver,
} from '../../drive/workbench-actions.ts';
import { test } from '../fixtures.ts';

test.beforeEach(async ({ page, folder }) => {
  await runSample(page);
  const file = path.join(folder, 'deployment.yaml');
  writeFileSync(file, readFileSync(file, 'utf8').replace('replcas', 'replicas'));
  await openFile(page, 'deployment.yaml');
});

test('Diff compares a change with the cluster before it is applied', async ({ vscode, page }) => {
  await typeOver(page, 'replicas', 'replicas: 4');
  const diff = page.locator('.diff-editor, .monaco-diff-editor').first();
  await codeLens(page, /What\sif/).waitFor();
  await chooseInLensMenu(page, 'Diff');
  await diff.waitFor();
  await page.locator('.monaco-diff-editor .line-insert').first().waitFor();
  await takeScreenshots(vscode, '09-diff');
});

test('an error that only the server can detect is underlined at its field and explained in the cluster view, without a notification', async ({
  vscode,
  page,
}) => {
  await clickText(page, 'matchLabels');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('End');
  await page.keyboard.type('-other');
  await page.keyboard.press('Escape');
  const frame = await clusterPage(page);
  const applyRejected = async (): Promise<void> => {
    await runCommand(page, 'Notifications: Clear All Notifications');
    await editorTab(page, 'deployment.yaml').click();
    await runCommand(page, 'Apply File');
    await page.locator('.monaco-editor .squiggly-error').first().waitFor();
    await card(frame, /Apply failed for deployment\.yaml, line \d+/).waitFor();
  };
  await takeScreenshots(vscode, '14-refused', applyRejected);
  if ((await toast(page, 'Rejected').count()) > 0)
    throw new Error('a notification repeats the error that the cluster view shows');
  await runCommand(page, 'Notifications: Clear All Notifications');
  await editorTab(page, 'deployment.yaml').click();
  await typeOver(page, 'web-other', 'app: web');
  await page.locator('.monaco-editor .squiggly-error').first().waitFor({ state: 'hidden' });
});

function toast(page: Page, text: string | RegExp): Locator {
  return page.locator('.notifications-toasts .notification-list-item').filter({ hasText: text }).first();
}
