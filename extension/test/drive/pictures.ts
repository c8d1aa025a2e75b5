// Uses the extension as a learner does, and takes the screenshots and the frames of the moving pictures that media/
// has.
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { card, clusterPage, pastBar, readyPods, returnToLive } from './cluster-page.ts';
import { Film, takePicture } from './film.ts';
import { startFirstLesson } from './home.ts';
import { lessonPage, press, startLesson, typeInTerminal, untilText } from './lesson.ts';
import { typeInPanel, untilTerminal } from './panel-terminal.ts';
import { SHOP } from './shop.ts';
import { applyNew } from './starting-states.ts';
import type { VscodeWindow } from './vscode-window.ts';
import { clickLens, codeLens, hoverText, runCommand, typeOver, webview } from './workbench-actions.ts';

/** They are taken in this order, in one window. */
export const pictures: Readonly<Record<string, (vscode: VscodeWindow) => Promise<void>>> = {
  async 'first-lesson: from the first task to the pass'(vscode) {
    const { page } = vscode;
    await page.setViewportSize({ width: 1080, height: 760 });
    await runCommand(page, 'Open the Course');
    await startFirstLesson(page);
    await hideSideBar(page);
    await recordFirstLesson(page, new Film(vscode, 'first-lesson'));
  },
  async 'lesson: a question before the scheduler decides'(vscode) {
    const { page } = vscode;
    await page.setViewportSize({ width: 1280, height: 760 });
    await startLesson(page, 'lessons', 5);
    const lesson = await lessonPage(page);
    await hideSideBar(page);
    await clickLens(page, 'Apply');
    await lesson
      .getByRole('radio')
      .or(lesson.getByRole('button', { name: 'Next task' }))
      .first()
      .waitFor();
    if ((await lesson.getByRole('radio').count()) === 0) await press(lesson, 'Next task');
    await lesson.getByRole('radio').nth(1).check();
    await returnToLive(await clusterPage(page));
    await codeLens(page, 'not in the cluster').waitFor({ state: 'hidden' });
    await takePicture(vscode, 'lesson');
  },
  async 'drill: a broken cluster, with goals and points'(vscode) {
    const { page } = vscode;
    await page.setViewportSize({ width: 1280, height: 830 });
    await startLesson(page, 'drills', 1);
    await (await clusterPage(page)).getByText('During a drill').waitFor();
    await typeInTerminal(page, 'kubectl get pods');
    await page.locator('.xterm-rows').getByText('STATUS').waitFor();
    await takePicture(vscode, 'drill');
  },
  async 'first-apply: an edit and its draft, the replay of its Apply, and the page of the application'(vscode) {
    const { page } = vscode;
    await runCommand(page, 'Stop Cluster');
    await runCommand(page, 'View: Close All Editor Groups');
    await page.setViewportSize({ width: 1220, height: 760 });
    await runCommand(page, 'Open a Sample Manifest');
    await codeLens(page, 'Apply File').first().waitFor();
    await runCommand(page, 'Kubelab: Start Cluster');
    await runCommand(page, 'Open Cluster View');
    await hideSideBar(page);
    await recordFirstApply(page, new Film(vscode, 'first-apply'));
  },
  async 'cluster-view: the step in which the scheduler chooses a node'(vscode) {
    const cluster = await clusterPage(vscode.page);
    await cluster.locator('.time-bar').getByTitle('apply first-app.yaml').click();
    await cluster.locator('.time-bar .step[data-number="6"]').click();
    await card(cluster, 'The scheduler chose').waitFor();
    await takePicture(vscode, 'cluster-view');
  },
  async 'terminal: kubectl beside the live cluster'(vscode) {
    const { page } = vscode;
    await pastBar(await clusterPage(page)).waitFor({ state: 'detached' });
    await runCommand(page, 'Open a Terminal');
    await untilTerminal(page, '$');
    await typeInPanel(page, 'kubectl get pods -o wide\n', 'NOMINATED');
    await takePicture(vscode, 'terminal');
  },
  async 'fault: the forecast, and the node that is switched off'(vscode) {
    const { page } = vscode;
    await typeInPanel(page, 'clear; kubelab fault apply switch-off node-1\n', 'evicted');
    await (await clusterPage(page)).getByRole('button', { name: 'Skip ahead' }).first().waitFor();
    await takePicture(vscode, 'fault');
  },
  async 'application: a broken link, beside its line'(vscode) {
    const { page, folder } = vscode;
    await runCommand(page, 'Terminal: Kill All Terminals');
    await runCommand(page, 'View: Close All Editor Groups');
    await runCommand(page, 'Reset Cluster');
    await page.setViewportSize({ width: 1500, height: 720 });
    mkdirSync(path.join(folder, 'shop'));
    await applyNew(vscode, 'shop/shop.yaml', SHOP);
    const cluster = await clusterPage(page, 'Application');
    await codeLens(page, '1/1 ready').first().waitFor();
    await codeLens(page, 'has no endpoints').first().waitFor();
    await card(cluster, 'cache').waitFor();
    await cluster.locator('[data-problem]').first().waitFor();
    await takePicture(vscode, 'application');
  },
  async 'editor: a misspelt field'(vscode) {
    const { page } = vscode;
    await runCommand(page, 'Stop Cluster');
    await runCommand(page, 'View: Close All Editor Groups');
    await runCommand(page, 'Terminal: Kill All Terminals');
    await page.setViewportSize({ width: 1000, height: 520 });
    await runCommand(page, 'Open a Sample with a Typo');
    await hoverText(page, 'replcas', 'has no');
    await vscode.shoot('editor');
  },
};

async function recordFirstLesson(page: Page, film: Film): Promise<void> {
  const [lesson, cluster] = [await lessonPage(page), await clusterPage(page)];
  const button = (name: string | RegExp): Locator =>
    lesson.locator('main[aria-busy=false]').getByRole('button', { name }).first();
  await film.click(button(/^Run/), 2.5);
  await film.click(button('Next task'), 2.5);
  await untilText(lesson, 'Task 2 of');
  await film.click(button(/^Run/), 2);
  await cluster.locator('[data-object^="pods/default/web-"]').first().waitFor();
  await film.frame(1);
  await readyPods(cluster, 'web', 3);
  await button('Next task').waitFor();
  await film.frame(2);
  await lesson.locator('.step').first().click();
  await pastBar(cluster).waitFor();
  await film.replay(cluster, 1.6);
  await returnToLive(cluster);
  await press(lesson, 'Next task');
  await lesson.getByRole('radio', { name: 'All six run' }).check();
  await film.click(button('Submit answer'), 2.5);
  await film.click(button(/^Run/), 1.5);
  await untilText(lesson, 'Lesson passed');
  await readyPods(cluster, 'web', 6);
  await film.frame(3.5);
}

async function recordFirstApply(page: Page, film: Film): Promise<void> {
  const cluster = await clusterPage(page, 'Application');
  await moveSplitter(page, 520);
  await codeLens(page, 'not in the cluster').first().waitFor();
  await typeOver(page, 'replicas', 'replicas: 1');
  const drawn = (words: string): Locator => cluster.locator('text', { hasText: words }).first();
  await drawn('1 replica').waitFor();
  await card(cluster, 'Apply will create').waitFor();
  await page.locator('.squiggly-error').waitFor({ state: 'detached' });
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await film.frame(0.8);
  await page.keyboard.press('Shift+ArrowLeft');
  await film.frame(0.5);
  await film.record(0.4, async () => {
    await page.keyboard.type('3');
    await drawn('3 replicas').waitFor();
  });
  await page.keyboard.press('Control+s');
  const apply = page.locator('.codelens-decoration > a').filter({ hasText: 'Apply File' });
  await film.point(apply, 1.2);
  await film.record(8.6, async () => {
    await apply.click();
    await pastBar(cluster).waitFor();
    await pastBar(cluster).waitFor({ state: 'detached', timeout: 120_000 });
  });
  await clusterPage(page, 'Application');
  await codeLens(page, /\snow$/)
    .last()
    .waitFor({ state: 'hidden' });
  await film.click(codeLens(page, 'Open My App'), 0.5);
  const app = await webview(page, '.app-page');
  await app.frameLocator('iframe').getByText('Welcome to nginx').first().waitFor();
  await film.frame(1.1);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await runCommand(page, 'View: Close Editor');
}

/** Drags the border between the file and the cluster view. */
async function moveSplitter(page: Page, toX: number): Promise<void> {
  const { x = 0, y = 0 } = (await page.locator('.editor-group-container').last().boundingBox()) ?? {};
  await page.mouse.move(x - 1, y + 15);
  await page.mouse.down();
  await page.mouse.move(toX, y + 15, { steps: 2 });
  await page.mouse.up();
}

/** A lesson in a narrow window may close the side bar at the same time, so this does not toggle it. */
async function hideSideBar(page: Page): Promise<void> {
  const sideBar = page.locator('.part.sidebar');
  if (await sideBar.isVisible()) await runCommand(page, 'View: Close Primary Side Bar');
  await sideBar.waitFor({ state: 'hidden' });
}
