// A learner passes a milestone and half a lesson, uninstalls the extension, installs it again, and goes on with both.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, type Frame, type Page } from '@playwright/test';
import { homePage } from '../../drive/home.ts';
import { answer, axeFindings, lessonPage, press, typeInTerminal, unfold, untilText } from '../../drive/lesson.ts';
import { draft, leaveFilm } from '../../drive/project.ts';
import { runCommand, until } from '../../drive/workbench-actions.ts';
import { gradeWithCli } from '../../grade-with-cli.ts';
import { VscodeScreen } from '../../life/vscode-profile.ts';
import { saveScreenshot, test } from '../fixtures.ts';

const LESSON = ['paths/works', 'paths/works/1', 'lesson/what-a-cluster-is'];

test('after an uninstall, a restart and a new installation, the café has the same files, and a lesson hands in with full marks', async ({
  lasting: vscode,
}) => {
  const folder = path.join(vscode.home, 'Kubelab/cafe');
  const readMine = (): string => readFileSync(path.join(folder, 'k8s/mine.yaml'), 'utf8');
  const first = await vscode.openWindow();
  await passFirstMilestone(first, folder);
  await doHalfALesson(first, path.dirname(folder));
  const mine = readMine();
  await vscode.quit();
  expect(existsSync(vscode.storage)).toBe(true);

  await vscode.uninstall();
  await vscode.openWindow();
  await until('VS Code to delete the storage', async () => !existsSync(vscode.storage), Boolean);
  await vscode.quit();
  await vscode.install();

  // The first workspace still has its own storage, and would go on without having to find the project.
  const page = await vscode.openWindow(vscode.otherFolder);
  await restoreProgress(page);
  const frame = await openMilestone(page, 'cafe-deployment');
  await untilText(frame, folder);
  // The new cluster starts with the learner's files applied.
  await typeInTerminal(page, 'kubectl get pods -o name > pods.txt');
  const pods = path.join(folder, 'pods.txt');
  const readPods = async (): Promise<string> => (existsSync(pods) ? readFileSync(pods, 'utf8') : '');
  await until('the learner’s pod', readPods, (text) => text.includes('pod/mine'));
  await unfold(frame, 'Your files');
  await press(frame, /^mine\.yaml$/);
  await page.locator('.view-lines').getByText('cafe-web:1').first().waitFor();
  expect(readMine()).toBe(mine);
  expect(await frame.getByText('Your files have not passed').count()).toBe(0);
  await frame.locator('.project-place').scrollIntoViewIfNeeded();
  await saveScreenshot(page, 'reinstalled');

  const [explorer] = await Promise.all([page.context().waitForEvent('page'), press(frame, 'Open the folder')]);
  await explorer.locator('.explorer-folders-view').getByText('pods.txt').waitFor();
  await explorer.close();
  await finishLessonAndHandIn(page, vscode.otherFolder);
});

async function passFirstMilestone(page: Page, folder: string): Promise<void> {
  const frame = await openMilestone(page, 'cafe-pod');
  await untilText(frame, folder);
  await frame.getByRole('radio').first().check();
  for (const button of [/ answer$/, 'Next task', /^Run/, 'Next task']) await press(frame, button);
  await typeInTerminal(page, draft('1'));
  await untilText(frame, 'k8s/mine.yaml');
  await press(frame, 'Check my files');
  await leaveFilm(page);
  await untilText(frame, 'Milestone passed');
}

async function doHalfALesson(page: Page, projects: string): Promise<void> {
  const frame = await openStep(page, LESSON, 1);
  for (const button of [/^Run/, 'Next task', /^Run.*create/, 'Next task']) await press(frame, button);
  const backups = async (): Promise<readonly string[]> =>
    readdirSync(projects).flatMap((name) =>
      name.endsWith('.json') ? readFileSync(path.join(projects, name), 'utf8') : [],
    );
  await until('a backup with the second task', backups, (texts) =>
    texts.some((text) => text.includes('kubectl create deployment')),
  );
}

async function restoreProgress(page: Page): Promise<void> {
  await runCommand(page, 'Open the Course');
  const home = await homePage(page);
  const button = home.getByRole('button', { name: 'Restore my progress' });
  await button.waitFor();
  await saveScreenshot(page, 'backup-offer');
  expect(await axeFindings(home)).toEqual([]);
  await button.click();
  await button.waitFor({ state: 'detached' });
  await home.getByRole('button', { name: 'Turn on hand-ins' }).click();
}

async function finishLessonAndHandIn(page: Page, folder: string): Promise<void> {
  const frame = await openStep(page, LESSON, 3);
  await answer(page, 'All six');
  await press(frame, /^Run/);
  await frame.locator('.banner.passed').waitFor();
  await press(frame, 'Hand in');
  const home = await homePage(page);
  await home.getByText('3 of 3 goals.').waitFor();
  await home.getByLabel('Your name').fill('Ada L');
  await new VscodeScreen(page, folder).savedFile(() => home.getByRole('button', { name: 'Save my hand-in' }).click());
  expect(await gradeWithCli(path.join(folder, 'what-a-cluster-is-ada-l.kubelab-hand-in'))).toMatch(/Ada L +3\/3/);
}

function openMilestone(page: Page, name: string): Promise<Frame> {
  return openStep(page, ['paths/project', `lesson/${name}`], 1);
}

/** `routes`: the links that lead from Home to the step. `task`: the number of the task at which it must open. */
async function openStep(page: Page, routes: readonly string[], task: number): Promise<Frame> {
  await new VscodeScreen(page, '').openHome('Paths');
  for (const route of routes) await (await homePage(page)).locator(`a[href$="#/${route}"]`).first().click();
  const frame = await lessonPage(page);
  await untilText(frame, `Task ${task} of`);
  return frame;
}
