// Opens Home in VS Code, and takes a learner from it into a lesson, through a mistake, and back.
import { zipSync } from 'fflate';
import type { Frame, Page } from 'playwright-core';
import {
  answer,
  axeFindings,
  inspect,
  lessonPage,
  press,
  typeInTerminal,
  untilTabs,
  untilTerminalHas,
  untilText,
} from './lesson.ts';
import { type Step, type StepContext, takeScreenshots } from './step.ts';
import { runCommand, until, webview } from './workbench-actions.ts';

export function homePage(page: Page): Promise<Frame> {
  return webview(page, 'nav a[href$="#/teach"]');
}

/** Home must be open. Returns the lesson's page. */
export async function startFirstLesson(page: Page): Promise<Frame> {
  await (await homePage(page)).locator('a[href$="#/lesson/what-a-cluster-is"]').first().click();
  const frame = await lessonPage(page);
  await untilText(frame, 'Task 1 of');
  return frame;
}

export const home: readonly Step[] = [
  {
    name: 'Open the Course shows Home with a running cluster, and a path starts its first lesson',
    async act(context) {
      const { page } = context;
      await page.setViewportSize({ width: 1366, height: 768 });
      await runCommand(page, 'Open the Course');
      const frame = await homePage(page);
      await frame.locator('.small-cluster [data-state=ready]').first().waitFor();
      await inspectHome(context, 'first');
      await frame.locator('a[href$="#/paths/cka"]').click();
      await untilText(frame, 'Mock exam');
      await context.shoot('home-path');
      await startFirstLesson(page);
      await untilTabs(page, ['Lesson', 'Cluster view', 'Kubelab']);
      await inspect(context, 'problem');
    },
  },
  {
    name: 'during a lesson Home gets the whole editor area, and Continue brings the lesson back',
    async act(context) {
      const { page } = context;
      for (const button of [/^Run/, 'Next task', /^Run.*create/, 'Next task'])
        await press(await lessonPage(page), button);
      await runCommand(page, 'Open the Course');
      const frame = await homePage(page);
      await untilText(frame, 'Task 3 of 3');
      await until(
        'a wide Home',
        () => frame.evaluate<number>('innerWidth'),
        (widthPx) => widthPx > 900,
      );
      await inspectHome(context, 'return');
      await frame.getByRole('link', { name: 'Continue' }).click();
      await untilTabs(page, ['Lesson', 'Cluster view', 'Kubelab']);
      await untilTerminalHas(page, { rows: 12, widthPx: 500 });
    },
  },
  {
    name: 'a learner who deletes what the task needs is offered Undo, and Next follows the chosen path',
    async act(context) {
      const { page } = context;
      const frame = await lessonPage(page);
      await answer(page, 'All six');
      await typeInTerminal(page, 'kubectl delete deployment web');
      await untilText(frame, 'The Deployment web was deleted');
      await inspect(context, 'loss');
      await press(frame, 'Undo back to');
      await untilText(frame, 'The cluster is back');
      await press(frame, /^Run/);
      await untilText(frame, 'Your first pod');
      await frame.locator('main').getByText('The cluster is back').waitFor({ state: 'detached' });
      await inspect(context, 'next');
    },
  },
  {
    name: 'the class page lists the files of a zip archive',
    async act({ page }) {
      await runCommand(page, 'Open the Course');
      const frame = await homePage(page);
      await frame.locator('nav a[href$="#/teach"]').click();
      const buffer = Buffer.from(zipSync({ 'essay.txt': Buffer.from('Pods are small.') }));
      await frame.getByLabel('choose files').setInputFiles({ name: 'class.zip', mimeType: 'application/zip', buffer });
      await untilText(frame, 'This is not a hand-in');
    },
  },
];

export function inspectHome(context: StepContext, name: string): Promise<void> {
  return takeScreenshots(context, `home-${name}`, async () => {
    const findings = await axeFindings(await homePage(context.page));
    if (findings.length > 0) throw new Error(`${name}:\n${findings.join('\n')}`);
  });
}
