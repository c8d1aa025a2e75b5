// Takes screenshots of the whole window in each state, size and theme, and checks the pages of the extension with axe
// in each theme. Each contact sheet has the four themes of one state and size.
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { expect, type Frame, type Page } from '@playwright/test';
import axe from 'axe-core';
import { clusterPage, untilAnswer } from '../../drive/cluster-page.ts';
import { untilDrawn } from '../../drive/drawn.ts';
import { startFirstLesson } from '../../drive/home.ts';
import { applyNew, runWeb } from '../../drive/starting-states.ts';
import { changeTheme, type VscodeWindow } from '../../drive/vscode-window.ts';
import { codeLens, openSideBar, runCommand } from '../../drive/workbench-actions.ts';
import { deploymentText } from '../../manifests.ts';
import { test } from '../fixtures.ts';

const sizes = [
  { name: '1920x1080', width: 1920, height: 1080 },
  { name: '1280x720', width: 1280, height: 720 },
  /** 1440 × 900 at a zoom of 150 %. */
  { name: 'zoom150', width: 960, height: 600 },
  { name: '1366x768', width: 1366, height: 768 },
] as const;
const THEMES = ['light', 'contrast', 'contrastLight', 'dark'] as const;

test.use({ viewport: { width: 1366, height: 768 }, isLean: false });

async function takeMatrix(vscode: VscodeWindow, state: string): Promise<void> {
  const { page } = vscode;
  const folder = path.join(vscode.screenshots, 'matrix');
  mkdirSync(folder, { recursive: true });
  const shots = new Map<string, Buffer[]>();
  await runCommand(page, 'Notifications: Clear All Notifications');
  for (const theme of THEMES) {
    await changeTheme(vscode, theme);
    for (const { name, width, height } of sizes) {
      await page.setViewportSize({ width, height });
      await page.mouse.move(300, 5);
      await untilDrawn(page);
      const shot = await page.screenshot({ path: path.join(folder, `${state}-${name}-${theme}.png`) });
      shots.set(name, [...(shots.get(name) ?? []), shot]);
    }
    const findings = await Promise.all(page.frames().map(axeFindings));
    expect.soft(findings.flat(), `what axe finds in the theme ${theme}`).toEqual([]);
  }
  for (const [name, images] of shots) await contactSheet(page, images, path.join(folder, `sheet-${state}-${name}.png`));
}

/** Empty for a frame of VS Code itself. */
async function axeFindings(frame: Frame): Promise<readonly string[]> {
  if (frame.parentFrame() === null || (await frame.locator('main').count()) === 0) return [];
  await frame.evaluate(axe.source);
  const { violations } = await frame.evaluate<axe.AxeResults>(
    "axe.run({ preload: false, rules: { 'target-size': { enabled: true } } })",
  );
  return violations.flatMap(({ id, nodes }) =>
    nodes.map(({ target, any }) => `${id} ${target.join(' ')} ${any[0]?.message ?? ''}`),
  );
}

async function contactSheet(page: Page, images: readonly Buffer[], file: string): Promise<void> {
  const sheet = await page.context().newPage();
  await sheet.setViewportSize({ width: 2000, height: 600 });
  const cells = images.map((image) => `<img width="996" src="data:image/png;base64,${image.toString('base64')}">`);
  await sheet.setContent(
    `<body style="margin:0;display:flex;flex-wrap:wrap;gap:8px;background:gray">${cells.join('')}`,
  );
  await sheet.screenshot({ path: file, fullPage: true });
  await sheet.close();
}

async function applyAndWatch(vscode: VscodeWindow, name: string, text: string, state: string | RegExp): Promise<Frame> {
  await applyNew(vscode, `${name}.yaml`, text);
  await codeLens(vscode.page, state).first().waitFor();
  return clusterPage(vscode.page);
}

test.beforeEach(async ({ vscode, page }) => {
  await runWeb(vscode);
  await openSideBar(page, 'Kubelab');
});

test('screens of an ordinary cluster', async ({ vscode }) => {
  await takeMatrix(vscode, 'ordinary');
});

test('screens of past requests', async ({ vscode, page }) => {
  await runCommand(page, 'Search Past Requests');
  await (await clusterPage(page)).locator('.requests li').first().waitFor();
  await takeMatrix(vscode, 'requests');
});

test('screens of a failure', async ({ vscode, page }) => {
  await applyAndWatch(vscode, 'typo', deploymentText('typo', 1, 'ngnix:1.27'), /ErrImagePull|ImagePullBackOff/);
  await untilAnswer(page, /cannot start/);
  await takeMatrix(vscode, 'failure');
});

test('screens of 300 pods', async ({ vscode }) => {
  await applyAndWatch(vscode, 'many', deploymentText('many', 300), '300/300 ready');
  await takeMatrix(vscode, 'many');
});

test('screens of a lesson', async ({ vscode, page }) => {
  await runCommand(page, 'Stop Cluster');
  await runCommand(page, 'View: Close All Editors');
  await runCommand(page, 'Open the Course');
  await openSideBar(page, 'Lessons');
  await startFirstLesson(page);
  await takeMatrix(vscode, 'lesson');
});
