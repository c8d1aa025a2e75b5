// Opens Home in VS Code, and takes a learner from it into a lesson, through a mistake, and back.
import { zipSync } from 'fflate';
import { homePage, inspectHome, startFirstLesson } from '../../drive/home.ts';
import {
  answer,
  inspect,
  lessonPage,
  press,
  typeInTerminal,
  untilTabs,
  untilTerminalHas,
  untilText,
} from '../../drive/lesson.ts';
import { runCommand, until } from '../../drive/workbench-actions.ts';
import { test } from '../fixtures.ts';

test.use({ viewport: { width: 1366, height: 768 } });

test('Home leads into a lesson, and back to it', async ({ vscode, page, shoot }) => {
  await test.step('Open the Course shows Home with a running cluster, and a path starts its first lesson', async () => {
    await runCommand(page, 'Open the Course');
    const frame = await homePage(page);
    await frame.locator('.small-cluster [data-state=ready]').first().waitFor();
    await inspectHome(vscode, 'first');
    await frame.locator('a[href$="#/paths/cka"]').click();
    await untilText(frame, 'Mock exam');
    await shoot('home-path');
    await startFirstLesson(page);
    await untilTabs(page, ['Lesson', 'Cluster view', 'Kubelab']);
    await inspect(vscode, 'problem');
  });
  await test.step('during a lesson Home gets the whole editor area, and Continue brings the lesson back', async () => {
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
    await inspectHome(vscode, 'return');
    await frame.getByRole('link', { name: 'Continue' }).click();
    await untilTabs(page, ['Lesson', 'Cluster view', 'Kubelab']);
    await untilTerminalHas(page, { rows: 12, widthPx: 500 });
  });
  await test.step('a learner who deletes what the task needs is offered Undo, and Next follows the chosen path', async () => {
    const frame = await lessonPage(page);
    await answer(page, 'All six');
    await typeInTerminal(page, 'kubectl delete deployment web');
    await untilText(frame, 'The Deployment web was deleted');
    await inspect(vscode, 'loss');
    await press(frame, 'Undo back to');
    await untilText(frame, 'The cluster is back');
    await press(frame, /^Run/);
    await untilText(frame, 'Your first pod');
    await frame.locator('main').getByText('The cluster is back').waitFor({ state: 'detached' });
    await inspect(vscode, 'next');
  });
});

test('the class page lists the files of a zip archive', async ({ page }) => {
  await runCommand(page, 'Open the Course');
  const frame = await homePage(page);
  await frame.locator('nav a[href$="#/teach"]').click();
  const buffer = Buffer.from(zipSync({ 'essay.txt': Buffer.from('Pods are small.') }));
  await frame.getByLabel('choose files').setInputFiles({ name: 'class.zip', mimeType: 'application/zip', buffer });
  await untilText(frame, 'This is not a hand-in');
});
