// Tests in Chromium that a lesson which was begun in one browser continues in another as it was left, and gets full
// marks.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Browser } from 'playwright-core';
import { expect } from '@playwright/test';
import { gradeWithCli } from '../test/grade-with-cli.ts';
import { newProfile, PageTab } from '../test/web-app/driver.ts';
import { downloaded, message, upload } from '../test/web-app/file-steps.ts';
import { onTestFinished, test } from '../test/web-app/page-tests.ts';
import { audit, goTo } from '../test/web-app/window.ts';

const LESSON = '#/lesson/build-one-machine';
const DEPLOYMENTS = '#/lesson/deployments';
const options = { reducedMotion: 'reduce', viewport: { width: 1366, height: 768 } } as const;

/** Each line runs until the terminal shows its text. */
async function doTask(
  tab: PageTab,
  task: number,
  ...lines: readonly (readonly [line: string, shown: string])[]
): Promise<void> {
  await tab.lesson.locator('main[aria-busy=false]').getByText(`Task ${task} of 4`).waitFor();
  if (task === 2 || task === 3) {
    await tab.lesson.getByRole('radio').first().check();
    await tab.press('Submit answer');
    await tab.lesson.getByRole('radio').first().waitFor({ state: 'detached' });
  }
  await tab.untilTerminalShows('$');
  for (const [line, shown] of lines) {
    await tab.type(line);
    await tab.untilTerminalShows(shown);
  }
}

async function doThreeTasks(tab: PageTab): Promise<void> {
  await doTask(tab, 1, ['docker run -d --name shop -p 8080:80 nginx:1.27; sleep 2; curl localhost:8080', '</html>']);
  await tab.press('Next task');
  const inside = "sh -c 'head -1 /etc/os-release; uname -r'";
  await doTask(tab, 2, [`docker exec shop ${inside}`, 'Debian'], [`docker run alpine ${inside}`, 'Alpine']);
  await tab.press('Next task');
  await doTask(tab, 3, ['docker exec shop nginx -s stop; sleep 2; curl localhost:8080; docker ps -a', 'Exited']);
  await tab.press('Next task');
}

async function loadProgress(tab: PageTab, text: string): Promise<void> {
  await upload(tab, { 'progress.json': text }, () =>
    tab.home.getByRole('button', { name: 'Load your progress' }).click(),
  );
}

test('half a lesson moves to a browser with empty storage, is finished there, and is graded with full marks', async ({
  openPage,
  profile,
  site,
}) => {
  const first = await openPage(LESSON, options);
  await doThreeTasks(first);
  await doTask(first, 4, ['docker run -d --name mine -p 8081:80 nginx:1.27; echo started-$?', 'started-0']);
  await goTo(first, 'Home');
  const exported = await downloaded(first, () => first.home.getByRole('button', { name: 'Save a copy' }).click());
  await message(first, 'click “Load your progress”').waitFor();
  await first.page.close();

  const other = await newProfile((await profile()).browser() as Browser, options);
  onTestFinished(() => other.close());
  const { url } = site;
  const second = await PageTab.open(other, url);
  await loadProgress(second, '{}');
  await second.home.getByText('The file was not imported').waitFor();
  await loadProgress(second, exported.text);
  await second.home.getByText('The file was not imported').waitFor({ state: 'detached' });
  await second.page.goto(`${url}${LESSON}`);
  await doTask(second, 4, ['curl localhost:8081', 'Welcome to nginx']);
  await doTask(
    second,
    4,
    ['ssh node-1 containerd --version', 'github.com/containerd'],
    ['kubectl get nodes', 'refused'],
  );
  await second.lesson.locator('.banner.passed').waitFor();
  await second.press('Hand in');
  await second.home.getByText('4 of 4 goals.').waitFor();
  await second.home.getByLabel('Your name').fill('Ada');
  const handIn = await downloaded(second, () => second.home.getByRole('button', { name: 'Save my hand-in' }).click());
  expect(second.errors).toEqual([]);

  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-class-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(path.join(folder, handIn.name), handIn.text);
  expect(await gradeWithCli(path.join(folder, handIn.name))).toMatch(/Ada +4\/4 +0 +\+ +\+ +\+ +\+/);
});

test('an unfinished lesson continues in another browser with the learner’s edits, files and objects', async ({
  openPage,
  profile,
  site,
}) => {
  const first = await openPage(DEPLOYMENTS, options);
  await first.lesson.getByRole('radio').first().check();
  await first.press('Submit answer');
  await first.untilTerminalShows('$');
  await first.type(
    'echo "my own note" > mine.txt; kubectl create deployment mine --image=nginx:1.27; echo $((6 * 7)) > .env',
  );
  await first.untilTerminalShows('deployment.apps/mine created');
  await first.replaceText(`# my own comment\n${(await first.copyText()).replace('nginx:1.27', 'nginx:1.28')}`);
  await goTo(first, 'Home');
  const exported = await downloaded(first, () => first.home.getByRole('button', { name: 'Save a copy' }).click());
  await first.page.close();

  const other = await newProfile((await profile()).browser() as Browser, options);
  onTestFinished(() => other.close());
  const { url } = site;
  const second = await PageTab.open(other, url);
  await loadProgress(second, exported.text);
  await message(second, 'continues where you left it').waitFor();
  await second.page.goto(`${url}${DEPLOYMENTS}`);
  await second.lesson.getByText('Copy .env from your other computer').waitFor();
  await second.editor.getByText('my own comment').waitFor();
  await second.untilTerminalShows('$');
  await second.type('cat mine.txt; kubectl get deployment mine');
  await second.untilTerminalShows(/my own note[^]*mine +1\/1/);
  await second.apply();
  await second.lesson.getByRole('button', { name: 'Next task' }).waitFor();
  expect(second.errors).toEqual([]);
});

test('after a progress file without work, Hand in names the tasks to repeat, and starts the first one', async ({
  openPage,
  site,
}) => {
  const tab = await openPage('', options);
  const lessons = { 'lessons/build-one-machine': { isFinished: false, task: 3, doneTasks: [0, 1, 2] } };
  await loadProgress(tab, JSON.stringify({ format: 'kubelab-progress', version: 1, lessons }));
  await message(tab, 'Loaded your progress').waitFor();
  await tab.page.goto(`${site.url}#/hand-in/lesson/build-one-machine`);
  await tab.home.getByText('Please repeat tasks 1, 2 and 3.').waitFor();
  await audit(tab, 'the tasks to repeat');
  await tab.home.getByRole('button', { name: 'Start again at task 1' }).click();
  await tab.lesson.getByText('Task 1 of 4').waitFor();
  expect(tab.errors).toEqual([]);
});
