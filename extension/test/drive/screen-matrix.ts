// Takes screenshots of the whole window in each state, size and theme, and checks the pages of the extension with axe
// in each theme. It takes minutes, so only `npm run tool -- e2e --only matrix` runs it. Each contact sheet has the four
// themes of one state and size.
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import axe from 'axe-core';
import type { Frame, Page } from 'playwright-core';
import { deploymentText } from '../manifests.ts';
import { untilDrawn } from './drawn.ts';
import { clusterPage, readyPods } from './cluster-page.ts';
import { startFirstLesson } from './home.ts';
import { applyNew, untilAnswer } from './screens.ts';
import { changeTheme, type Step, type StepContext } from './step.ts';
import { codeLens, openSideBar, runCommand } from './workbench-actions.ts';

const sizes = [
  { name: '1920x1080', width: 1920, height: 1080 },
  { name: '1280x720', width: 1280, height: 720 },
  /** 1440 × 900 at a zoom of 150 %. */
  { name: 'zoom150', width: 960, height: 600 },
  { name: '1366x768', width: 1366, height: 768 },
] as const;
const themes = ['light', 'contrast', 'contrastLight', 'dark'] as const;
const findings = new Set<string>();

async function takeMatrix(context: StepContext, state: string): Promise<void> {
  const { page } = context;
  const folder = path.join(context.screenshots, 'matrix');
  mkdirSync(folder, { recursive: true });
  const shots = new Map<string, Buffer[]>();
  await runCommand(page, 'Notifications: Clear All Notifications');
  for (const theme of themes) {
    await changeTheme(context, theme);
    for (const { name, width, height } of sizes) {
      await page.setViewportSize({ width, height });
      await page.mouse.move(300, 5);
      await untilDrawn(page);
      const shot = await page.screenshot({ path: path.join(folder, `${state}-${name}-${theme}.png`) });
      shots.set(name, [...(shots.get(name) ?? []), shot]);
    }
    for (const frame of page.frames())
      for (const line of await axeFindings(frame)) findings.add(`${state}, ${theme}: ${line}`);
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

async function applyAndWatch(context: StepContext, name: string, text: string, state: string | RegExp): Promise<Frame> {
  await applyNew(context, `${name}.yaml`, text);
  await codeLens(context.page, state).first().waitFor();
  return clusterPage(context.page);
}

export const screenMatrix: readonly Step[] = [
  {
    name: 'screens of an ordinary cluster',
    async act(context) {
      await context.page.setViewportSize(sizes[3]);
      const frame = await applyAndWatch(context, 'web', deploymentText('web', 3), '3/3 ready');
      await openSideBar(context.page, 'Kubelab');
      await readyPods(frame, 'web', 3);
      await takeMatrix(context, 'ordinary');
    },
  },
  {
    name: 'screens of past requests',
    async act(context) {
      await runCommand(context.page, 'Search Past Requests');
      await (await clusterPage(context.page)).locator('.requests li').first().waitFor();
      await takeMatrix(context, 'requests');
    },
  },
  {
    name: 'screens of a failure',
    async act(context) {
      await applyAndWatch(context, 'typo', deploymentText('typo', 1, 'ngnix:1.27'), /ErrImagePull|ImagePullBackOff/);
      await untilAnswer(context.page, /cannot start/);
      await takeMatrix(context, 'failure');
    },
  },
  {
    name: 'screens of 300 pods',
    async act(context) {
      await applyAndWatch(context, 'typo-repaired', deploymentText('typo', 1), '1/1 ready');
      await applyAndWatch(context, 'many', deploymentText('many', 300), '300/300 ready');
      await takeMatrix(context, 'many');
    },
  },
  {
    name: 'screens of a lesson',
    async act(context) {
      const { page } = context;
      await runCommand(page, 'Stop Cluster');
      await runCommand(page, 'View: Close All Editors');
      await runCommand(page, 'Open the Course');
      await openSideBar(page, 'Lessons');
      await startFirstLesson(page);
      await takeMatrix(context, 'lesson');
    },
  },
  {
    name: 'axe finds nothing in the pages of the extension, with the colours of the real themes',
    act: () => (findings.size === 0 ? Promise.resolve() : Promise.reject(new Error([...findings].join('\n')))),
  },
];
