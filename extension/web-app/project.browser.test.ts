// Takes milestones of the café in the built page in Chromium: with a mistake, its moment, the hints, a visit, reloads
// and the zip.
import { readFileSync } from 'node:fs';
import { strFromU8, unzipSync } from 'fflate';
import type { Browser } from 'playwright-core';
import { expect } from '@playwright/test';
import { courseLesson } from '../../lab-cluster/testing/course/course.ts';
import { newProfile, PageTab } from '../test/web-app/driver.ts';
import { answer, downloaded, message, ready, runCommand, upload } from '../test/web-app/file-steps.ts';
import { onTestFinished, test } from '../test/web-app/page-tests.ts';
import { audit, untilFocused } from '../test/web-app/window.ts';

const viewport = { width: 1280, height: 720 };

const sees = (tab: PageTab, text: string | RegExp): Promise<void> =>
  tab.lesson.locator('main').getByText(text).first().waitFor();
const unfold = (tab: PageTab, hasText: string): Promise<void> =>
  tab.lesson.locator('summary').filter({ hasText }).last().click();

async function look(tab: PageTab, state: string): Promise<void> {
  await tab.page.screenshot({ path: `out/screenshots/project-${state}.png` });
  await audit(tab, state);
}

async function predict(tab: PageTab): Promise<void> {
  await tab.lesson.getByRole('radio').first().check();
  await tab.press(/ answer$/);
  await tab.press('Next task');
}

async function write(tab: PageTab, file: string, text = ''): Promise<void> {
  await tab.openFile(file);
  await tab.replaceText(text);
  await tab.page.getByRole('tab', { name: 'Milestone' }).click();
}

test('a learner finds a wrong port, visits a lesson, orders a coffee, and takes their own files along', async ({
  openPage,
}) => {
  const solved = courseLesson('lessons/72-cafe-services').project?.solved ?? {};
  const api = `# Mine\n${solved['k8s/api.yaml']}`;
  const tab = await openPage('', { viewport });
  const { page, home, lesson } = tab;
  await home.locator('.small-cluster [data-state=ready]').first().waitFor();
  await look(tab, 'home');
  await home.getByRole('link', { name: /Ship your own application/ }).click();
  await home.locator('a[href$="#/lesson/cafe-services"]').first().click();
  await predict(tab);
  await look(tab, 'requirements');
  for (const file of ['k8s/web.yaml', 'k8s/store.yaml']) await write(tab, file, solved[file]);
  await write(tab, 'k8s/api.yaml', api.replace(/targetPort: \w+/, 'targetPort: 80'));
  await tab.press('Check my files');
  await tab.press('Cancel the check');
  await tab.press('Check my files');
  await tab.leaveFilm();
  await sees(tab, /^Last check/);
  await look(tab, 'failed');
  await tab.press('Show this request');
  await sees(tab, 'paused at that moment');
  await tab.cluster.getByText(/8000/).first().waitFor();
  await look(tab, 'moment');
  await page.reload();
  await sees(tab, /^Last check/);

  await tab.press('Hints');
  await untilFocused(lesson.locator('summary').filter({ hasText: 'Hint 1' }));
  for (const hint of ['Hint 1', 'Hint 2']) await unfold(tab, hint);
  await tab.press('Visit the lesson');
  await tab.press('Back to your project');
  for (const hint of ['Hint 3', 'Our solution']) await unfold(tab, hint);
  await lesson.locator('del').getByText('targetPort: 80').waitFor();
  await look(tab, 'difference');
  await write(tab, 'k8s/api.yaml', api);
  await sees(tab, 'Your files have changed');
  await unfold(tab, 'Your files');
  await tab.press('Rename or move k8s/api.yaml');
  await answer(tab, 'k8s/kitchen.yaml');
  await sees(tab, 'kitchen.yaml');
  await tab.type('kubectl apply -f k8s && kubectl rollout status deployments && sleep 10; echo is-$?');
  await tab.untilTerminalShows('is-0');
  await tab.press('Open the café');
  const cafe = page.frameLocator('iframe[data-view="kubelab.app"]').frameLocator('iframe');
  await cafe.getByLabel('Your name').fill('Ada');
  await cafe.getByRole('button', { name: /Latte/ }).click();
  await cafe.getByText('Latte for Ada').first().waitFor();
  await look(tab, 'coffee');
  await tab.press('Check my files');
  await tab.leaveFilm();
  await tab.press('Start next milestone');
  await sees(tab, 'Task 1 of');
  expect(tab.errors).toEqual([]);

  const other = await openPage('#/lesson/cafe-settings');
  await unfold(other, 'Your files');
  const [zip] = await Promise.all([other.page.waitForEvent('download'), other.press('Download cafe.zip')]);
  const files = Object.entries(unzipSync(readFileSync(await zip.path()))).map(([path, bytes]) => [
    path,
    strFromU8(bytes),
  ]);
  const kept = { 'cafe/k8s/kitchen.yaml': api, 'cafe/k8s/settings.yaml': '', 'cafe/README.md': solved['README.md'] };
  expect(Object.fromEntries(files)).toMatchObject(kept);
});

test('a copy of the progress takes the café to another browser', async ({ openPage, profile, site }) => {
  const first = await openPage('#/lesson/cafe-pod', { viewport });
  await sees(first, 'A copy of your progress includes them');
  await write(first, 'k8s/web.yaml', '# My café');
  const { text } = await downloaded(first, () => runCommand(first, 'Export Course Progress'));
  await first.page.close();
  const other = await newProfile((await profile()).browser() as Browser);
  onTestFinished(() => other.close());
  const { url } = site;
  const second = await ready(PageTab.open(other, `${url}#/playground`));
  await upload(second, { 'progress.json': text }, () => runCommand(second, 'Import Course Progress'));
  await message(second, 'The files of your project cafe are here too').waitFor();
  await second.page.goto(`${url}#/lesson/cafe-pod`);
  await sees(second, 'Task 1 of');
  await second.openFile('k8s/web.yaml');
  await expect.poll(() => second.editorText()).toBe('# My café');
});
