// Takes the first milestone of the café in VS Code with a file of the learner's own, and goes on to the next one after
// a reload. Then it watches the opening day.
import { cpSync, existsSync } from 'node:fs';
import path from 'node:path';
import { expect } from '@playwright/test';
import { card, clusterView } from '../../drive/cluster-page.ts';
import { homePage } from '../../drive/home.ts';
import {
  axeFindings,
  inspect,
  lessonPage,
  press,
  typeInTerminal,
  unfold,
  untilTabs,
  untilText,
} from '../../drive/lesson.ts';
import { draft, leaveFilm, openCafe, untilCafe, untilGroup, untilLargeFilm } from '../../drive/project.ts';
import { takeScreenshots } from '../../drive/vscode-window.ts';
import { closeTab, editorTab, giveAnswer, reload, runCommand, until } from '../../drive/workbench-actions.ts';
import { test } from '../fixtures.ts';

const LAST_SOLUTION = 'walkthroughs/lessons/79-cafe-opening-day/solution';
const LAPTOP = { width: 1366, height: 768 };
const SMALL_LAPTOP = { width: 1280, height: 720 };
const THREE_COLUMNS = ['Milestone', 'mine.yaml', 'Cluster view', 'Kubelab'];
/** 64 characters of the default font, with the line numbers and the scroll bar. */
const EDITOR_PX = 620;
const FOLDED_PX = 80;

test('a learner passes the first milestone with their own file, and watches the opening day', async ({
  vscode,
  page,
}) => {
  await test.step('Home starts the project, and the learner renames its empty manifest', async () => {
    await page.setViewportSize(SMALL_LAPTOP);
    await runCommand(page, 'Open the Course');
    const home = await homePage(page);
    await home.locator('a[href$="#/paths/project"]').first().click();
    await home.getByRole('heading', { name: 'Open your own café' }).waitFor();
    await page.locator('.part.sidebar').waitFor({ state: 'hidden' });
    for (const size of [SMALL_LAPTOP, LAPTOP]) {
      await page.setViewportSize(size);
      await untilGroup(page, 'Learn Kubernetes', ({ width }) => Math.abs(size.width - width) < 70);
      await takeScreenshots(vscode, `cafe-first-screen-${size.width}`);
      const overflowPx = () => home.evaluate<number>('document.documentElement.scrollHeight - innerHeight');
      await until('a first screen that does not scroll', overflowPx, (px) => px <= 0);
    }
    expect(await axeFindings(home)).toEqual([]);
    await home.getByRole('link', { name: 'Start milestone 1' }).click();
    const frame = await lessonPage(page);
    await untilGroup(page, 'Kubelab', ({ height }) => height < FOLDED_PX);
    await frame.getByRole('radio').first().check();
    for (const button of [/ answer$/, 'Next task']) await press(frame, button);
    // This task has commands to run, and the next one has none.
    await untilGroup(page, 'Kubelab', ({ height }) => height > 200);
    for (const button of [/^Run/, 'Next task']) await press(frame, button);
    await untilGroup(page, 'Kubelab', ({ height }) => height < FOLDED_PX);
    await unfold(frame, 'Your files');
    await press(frame, 'Rename or move k8s/web.yaml');
    await giveAnswer(page, { prompt: 'Its new path', text: 'k8s/mine.yaml' });
    await untilTabs(page, THREE_COLUMNS);
    await editorTab(page, 'web.yaml').waitFor({ state: 'detached' });
    await untilText(frame, 'k8s/mine.yaml');
    await untilGroup(page, 'mine.yaml', ({ width }) => width >= EDITOR_PX);
    await inspect(vscode, 'milestone-three-columns');
  });
  await test.step('the café takes the room of the editor and the picture, and gives it back', async () => {
    await openCafe(page);
    await inspect(vscode, 'milestone-cafe');
    await closeTab(page, 'App:');
    await untilTabs(page, THREE_COLUMNS);
    await untilGroup(page, 'mine.yaml', ({ width }) => width >= EDITOR_PX && width < 700);
  });
  await test.step('an empty file and a wrong tag fail the check, whose moment opens and leads back', async () => {
    const frame = await lessonPage(page);
    await press(frame, 'Check my files');
    await untilText(frame, /^Last check/);
    await typeInTerminal(page, draft('9'));
    await untilGroup(page, 'Kubelab', ({ height }) => height > 200);
    await untilText(frame, 'Your files have changed');
    await page.locator('.view-lines').getByText('cafe-web:9').waitFor();
    await press(frame, 'Check my files');
    await untilLargeFilm(page, 'Act 1 didn’t pass');
    await takeScreenshots(vscode, 'milestone-failed');
    await (await clusterView(page)).getByRole('button', { name: 'Improve my files' }).click();
    await untilGroup(page, 'mine.yaml', ({ width }) => width >= EDITOR_PX);
    await press(frame, 'Look Inside at that moment');
    await untilText(frame, 'paused at that moment');
    await inspect(vscode, 'milestone-moment');
    await press(frame, 'Back to the milestone');
    await untilText(frame, /^Last check/);
  });
  await test.step('after a visit to a lesson and a reload, the repaired file passes', async () => {
    let frame = await lessonPage(page);
    for (const hint of ['Hint 1', 'Hint 2']) await unfold(frame, hint);
    for (const button of ['Visit the lesson', 'Back to your project']) await press(frame, button);
    await untilText(frame, 'Hint 3');
    // The page returns before its terminal does.
    await page.locator('.editor-group-container .xterm-rows').getByText('cafe').first().waitFor();
    await typeInTerminal(page, draft('1'));
    await untilText(frame, 'Your files have changed');
    await reload(page);
    frame = await lessonPage(page);
    await press(frame, 'Check my files');
    await leaveFilm(page);
    await untilText(frame, 'Milestone passed');
    await inspect(vscode, 'milestone-passed');
  });
  await test.step('in a narrow window the files and the picture are tabs of one column, and a reload ends a large film', async () => {
    await page.setViewportSize(SMALL_LAPTOP);
    await press(await lessonPage(page), 'Watch the check');
    await untilLargeFilm(page, /Act \d of/);
    await takeScreenshots(vscode, 'milestone-narrow-film');
    await reload(page);
    const frame = await lessonPage(page);
    await untilTabs(page, ['Milestone', 'Dockerfile', 'Kubelab']);
    await untilGroup(page, 'Kubelab', ({ height }) => height < FOLDED_PX);
    await untilGroup(page, 'Cluster view', ({ width }) => width >= EDITOR_PX && width < 900);
    await inspect(vscode, 'milestone-narrow');
    await press(frame, 'Watch the check');
    await leaveFilm(page);
    await untilTabs(page, ['Milestone', 'Cluster view', 'Kubelab']);
    await inspect(vscode, 'milestone-narrow-picture');
    await press(frame, 'k8s/mine.yaml');
    await untilTabs(page, ['Milestone', 'mine.yaml', 'Kubelab']);
    await openCafe(page);
    await inspect(vscode, 'milestone-narrow-cafe');
  });
  await test.step('in a narrow window, Improve my files shows the file that the film has covered', async () => {
    const frame = await lessonPage(page);
    await closeTab(page, 'App:');
    await press(frame, 'k8s/mine.yaml');
    await typeInTerminal(page, draft('9'));
    await untilText(frame, 'Your files have changed');
    await press(frame, 'Check my files');
    await untilLargeFilm(page, 'Act 1 didn’t pass');
    await (await clusterView(page)).getByRole('button', { name: 'Improve my files' }).click();
    await untilTabs(page, ['Milestone', 'mine.yaml', 'Kubelab']);
    await typeInTerminal(page, draft('1'));
    await untilText(frame, 'Your files have changed');
    await press(frame, 'Check my files');
    await leaveFilm(page);
    await untilText(frame, 'Milestone passed');
  });
  await test.step('the file goes on to the next milestone, whose page says where it is', async () => {
    const frame = await lessonPage(page);
    await press(frame, 'Start next milestone');
    await untilText(frame, 'Task 1 of');
    const folder = await frame.locator('.project-place code').innerText();
    await until('the file', async () => existsSync(path.join(folder, 'k8s/mine.yaml')), Boolean);
  });
  await test.step('the film of the opening day has the whole editor area, and ends in the open café', async () => {
    await page.setViewportSize(LAPTOP);
    await runCommand(page, 'Open the Course');
    for (const route of ['paths/project', 'lesson/cafe-opening-day'])
      await (await homePage(page)).locator(`a[href$="#/${route}"]`).first().click();
    const frame = await lessonPage(page);
    await untilText(frame, 'The evening before');
    await press(frame, /reference files/);
    await untilText(frame, 'Your files were replaced');
    cpSync(LAST_SOLUTION, await frame.locator('.project-place code').innerText(), { recursive: true });
    await frame.getByRole('radio').first().check();
    for (const button of [/ answer$/, 'Next task', 'Check my files']) await press(frame, button);
    await untilLargeFilm(page, /Act 1.*The rush/);
    const view = await clusterView(page);
    await view.getByRole('button', { name: /^5\. The power cut/ }).click();
    await card(view, 'We cut the power').waitFor();
    await takeScreenshots(vscode, 'milestone-film');
    expect(await axeFindings(view)).toEqual([]);
    await page.keyboard.press('End');
    await untilText(frame, 'Your café is open!');
    await untilCafe(page);
    await inspect(vscode, 'milestone-end');
  });
});
