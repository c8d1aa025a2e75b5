// A cluster, its tabs and its bookmarks continue after the window was reloaded, and after a lesson.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from '@playwright/test';
import { liveScheme } from '../../../../lab-cluster/manifests/validation/live-edit.ts';
import { startFirstLesson } from '../../drive/home.ts';
import { press, untilTabs } from '../../drive/lesson.ts';
import { runWeb } from '../../drive/starting-states.ts';
import { takeScreenshots, type VscodeWindow } from '../../drive/vscode-window.ts';
import {
  clickLens,
  codeLens,
  editorTab,
  openFile,
  reload,
  runCommand,
  statusItem,
  until,
  webview,
} from '../../drive/workbench-actions.ts';
import { deploymentText, serviceText } from '../../manifests.ts';
import { test } from '../fixtures.ts';

test.beforeEach(async ({ vscode }) => {
  await runWeb(vscode);
});

test('the cluster outlasts reloads', async ({ page }) => {
  await test.step('the cluster continues with its Deployment after a reload of the window', async () => {
    await reload(page);
    await statusItem(page, 'My cluster').waitFor();
    await codeLens(page, '3/3 ready').first().waitFor();
  });
  await test.step('the cluster also continues if the connection breaks before the reload', async () => {
    await page.evaluate('void (WebSocket.prototype.send = () => {})');
    await page.reload();
    await codeLens(page, '3/3 ready').first().waitFor();
  });
});

test('the App, Describe and Edit tabs and a log terminal come back after a reload, and an unsaved edit can be saved', async ({
  vscode,
  page,
  folder,
}) => {
  const editorWith = (text: string) =>
    page.locator('.editor-group-container .view-lines').filter({ hasText: text }).first().waitFor();
  writeFileSync(path.join(folder, 'door.yaml'), serviceText('web', 'LoadBalancer'));
  await openFile(page, 'door.yaml');
  await clickLens(page, 'Apply');
  await codeLens(page, 'Open My App').first().waitFor();
  await runCommand(page, 'Kubelab: Follow Logs', 'web-');
  await openFile(page, 'web.yaml');
  await runCommand(page, 'Kubelab: Describe', 'Deployment');
  await editorWith('CreationTimestamp');
  await runCommand(page, 'View: Keep Editor');
  await runCommand(page, 'Kubelab: Edit', 'Deployment');
  await editorWith('Saving updates it');
  await page.keyboard.insertText('# unsaved\n');
  await untilBackupHas(vscode, '# unsaved\n');
  await runCommand(page, 'Kubelab: Open My App');
  await (await webview(page, '.app-page')).getByText('answered by').waitFor();
  await reload(page);
  await (await webview(page, '.app-page')).frameLocator('iframe').getByText('Welcome to nginx!').first().waitFor();
  await page.locator('.part.panel .xterm-rows').filter({ hasText: 'nginx' }).waitFor();
  await takeScreenshots(vscode, 'tabs-after-reload');
  await editorTab(page, 'web.txt').click();
  await editorWith('CreationTimestamp');
  await editorTab(page, 'web.deployment.yaml').click();
  await editorWith('# unsaved');
  await runCommand(page, 'File: Save');
  await page.locator('.tab.dirty').waitFor({ state: 'detached' });
});

test('a bookmark and the time before a reload can be opened after it', async ({ page, folder }) => {
  await runCommand(page, 'Kubelab: Add Bookmark', { prompt: 'Bookmark name', text: 'without extra' });
  writeFileSync(path.join(folder, 'extra.yaml'), deploymentText('extra', 1));
  const ready = codeLens(page, '1/1 ready').first();
  // The first Apply could be that of web.yaml.
  await runCommand(page, 'View: Close All Editors');
  await openFile(page, 'extra.yaml');
  await clickLens(page, 'Apply');
  await ready.waitFor();
  await reload(page);
  await ready.waitFor();
  await continueFrom(page, 'without extra');
  await codeLens(page, 'not in the cluster').first().waitFor();
  await continueFrom(page, 'Before return');
  await ready.waitFor();
});

test('a Markdown link in a name stays text in a notification', async ({ page }) => {
  await runCommand(page, 'Kubelab: Add Bookmark', {
    prompt: 'Bookmark name',
    text: '[stop](command:kubelab.stop)',
  });
  await continueFrom(page, '[stop]');
  const links = await page.locator('.notification-list-item-message a').filter({ hasText: 'stop' }).count();
  if (links > 0) throw new Error('the notification has a link');
});

test('Leave closes a lesson, and returns to the user’s file and cluster', async ({ page }) => {
  await runCommand(page, 'Open the Course');
  const frame = await startFirstLesson(page);
  await untilTabs(page, ['Lesson', 'Cluster view', 'Kubelab']);
  await statusItem(page, 'My cluster').waitFor({ state: 'hidden' });
  await press(frame, 'Leave');
  await editorTab(page, 'Lesson').waitFor({ state: 'hidden' });
  await page.locator('.editor-group-container .xterm').waitFor({ state: 'detached' });
  await statusItem(page, 'My cluster').waitFor();
  await editorTab(page, 'web.yaml').click();
  await codeLens(page, '3/3 ready').first().waitFor();
});

/**
 * VS Code writes its backup of an unsaved text after a delay. Until then it asks before a reload, and Playwright always
 * agrees.
 */
async function untilBackupHas({ userData = '' }: VscodeWindow, text: string): Promise<void> {
  const folder = path.join(userData, 'User', 'Backups');
  const backups = (): readonly string[] =>
    (existsSync(folder) ? readdirSync(folder, { recursive: true, encoding: 'utf8' }) : [])
      .filter((file) => path.basename(path.dirname(file)) === liveScheme)
      .map((file) => readFileSync(path.join(folder, file), 'utf8'));
  await until('the backup of the unsaved text', backups, (texts) => texts.some((each) => each.includes(text)));
}

/** Takes the newest bookmark with that name, and expects a replay. */
async function continueFrom(page: Page, name: string): Promise<void> {
  await runCommand(page, 'Continue from a Bookmark', name);
  const message = page
    .locator('.notification-list-item-message')
    .filter({ hasText: `continues from “${name}` })
    .first();
  const text = await message.innerText();
  if (text.includes('stored state')) throw new Error(text);
}
