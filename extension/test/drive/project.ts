// Takes the first milestone of the café in VS Code with a file of the learner's own, and goes on to the next one after
// a reload. Then it watches the opening day.
import assert from 'node:assert/strict';
import { cpSync, existsSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { card, clusterView } from './cluster-page.ts';
import { homePage } from './home.ts';
import { axeFindings, inspect, lessonPage, press, typeInTerminal, unfold, untilTabs, untilText } from './lesson.ts';
import { reload } from './saved-cluster.ts';
import { type Step, takeScreenshots } from './step.ts';
import { editorTab, giveAnswer, runCommand, until, untilOffered, webview } from './workbench-actions.ts';

export const draft = (tag: string): string =>
  `kubectl run mine --image=registry.lab.example/public/cafe-web:${tag} --dry-run=client -o yaml > k8s/mine.yaml`;

const LAST_SOLUTION = 'walkthroughs/lessons/79-cafe-opening-day/solution';
const LAPTOP = { width: 1366, height: 768 };
const SMALL_LAPTOP = { width: 1280, height: 720 };
const THREE_COLUMNS = ['Milestone', 'mine.yaml', 'Cluster view', 'Kubelab'];
/** 64 characters of the default font, with the line numbers and the scroll bar. */
const EDITOR_PX = 620;
const FOLDED_PX = 80;

export const project: readonly Step[] = [
  {
    name: 'Home starts the project, and the learner renames its empty manifest',
    async act(context) {
      const { page } = context;
      await page.setViewportSize(SMALL_LAPTOP);
      await runCommand(page, 'Open the Course');
      const home = await homePage(page);
      await home.locator('a[href$="#/paths/project"]').first().click();
      await home.getByRole('heading', { name: 'Open your own café' }).waitFor();
      await page.locator('.part.sidebar').waitFor({ state: 'hidden' });
      for (const size of [SMALL_LAPTOP, LAPTOP]) {
        await page.setViewportSize(size);
        await untilGroup(page, 'Learn Kubernetes', ({ width }) => Math.abs(size.width - width) < 70);
        await takeScreenshots(context, `cafe-first-screen-${size.width}`);
        const overflowPx = () => home.evaluate<number>('document.documentElement.scrollHeight - innerHeight');
        await until('a first screen that does not scroll', overflowPx, (px) => px <= 0);
      }
      assert.deepEqual(await axeFindings(home), []);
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
      await inspect(context, 'milestone-three-columns');
    },
  },
  {
    name: 'the café takes the room of the editor and the picture, and gives it back',
    async act(context) {
      const { page } = context;
      await openCafe(page);
      await inspect(context, 'milestone-cafe');
      await closeTab(page, 'App:');
      await untilTabs(page, THREE_COLUMNS);
      await untilGroup(page, 'mine.yaml', ({ width }) => width >= EDITOR_PX && width < 700);
    },
  },
  {
    name: 'an empty file and a wrong tag fail the check, whose moment opens and leads back',
    async act(context) {
      const { page } = context;
      const frame = await lessonPage(page);
      await press(frame, 'Check my files');
      await untilText(frame, /^Last check/);
      await typeInTerminal(page, draft('9'));
      await untilGroup(page, 'Kubelab', ({ height }) => height > 200);
      await untilText(frame, 'Your files have changed');
      await page.locator('.view-lines').getByText('cafe-web:9').waitFor();
      await press(frame, 'Check my files');
      await untilLargeFilm(page, 'Act 1 didn’t pass');
      await takeScreenshots(context, 'milestone-failed');
      await (await clusterView(page)).getByRole('button', { name: 'Improve my files' }).click();
      await untilGroup(page, 'mine.yaml', ({ width }) => width >= EDITOR_PX);
      await press(frame, 'Look Inside at that moment');
      await untilText(frame, 'paused at that moment');
      await inspect(context, 'milestone-moment');
      await press(frame, 'Back to the milestone');
      await untilText(frame, /^Last check/);
    },
  },
  {
    name: 'after a visit to a lesson and a reload, the repaired file passes',
    async act(context) {
      const { page } = context;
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
      await inspect(context, 'milestone-passed');
    },
  },
  {
    name: 'in a narrow window the files and the picture are tabs of one column, and a reload ends a large film',
    async act(context) {
      const { page } = context;
      await page.setViewportSize(SMALL_LAPTOP);
      await press(await lessonPage(page), 'Watch the check');
      await untilLargeFilm(page, /Act \d of/);
      await takeScreenshots(context, 'milestone-narrow-film');
      await reload(page);
      const frame = await lessonPage(page);
      await untilTabs(page, ['Milestone', 'Dockerfile', 'Kubelab']);
      await untilGroup(page, 'Kubelab', ({ height }) => height < FOLDED_PX);
      await untilGroup(page, 'Cluster view', ({ width }) => width >= EDITOR_PX && width < 900);
      await inspect(context, 'milestone-narrow');
      await press(frame, 'Watch the check');
      await leaveFilm(page);
      await untilTabs(page, ['Milestone', 'Cluster view', 'Kubelab']);
      await inspect(context, 'milestone-narrow-picture');
      await press(frame, 'k8s/mine.yaml');
      await untilTabs(page, ['Milestone', 'mine.yaml', 'Kubelab']);
      await openCafe(page);
      await inspect(context, 'milestone-narrow-cafe');
    },
  },
  {
    name: 'in a narrow window, Improve my files shows the file that the film has covered',
    async act({ page }) {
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
    },
  },
  {
    name: 'the file goes on to the next milestone, whose page says where it is',
    async act({ page }) {
      const frame = await lessonPage(page);
      await press(frame, 'Start next milestone');
      await untilText(frame, 'Task 1 of');
      const folder = await frame.locator('.project-place code').innerText();
      await until('the file', async () => existsSync(path.join(folder, 'k8s/mine.yaml')), Boolean);
      // The page appears before its editors do. Arranging them would cover Home, which the next step opens.
      await untilTabs(page, ['Milestone', 'mine.yaml', 'Kubelab']);
      await untilGroup(page, 'Kubelab', ({ height }) => height < FOLDED_PX);
      await page.locator('.editor-group-container .xterm-rows').getByText('cafe').first().waitFor();
    },
  },
  {
    name: 'the film of the opening day has the whole editor area, and ends in the open café',
    async act(context) {
      const { page } = context;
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
      await takeScreenshots(context, 'milestone-film');
      assert.deepEqual(await axeFindings(view), []);
      await page.keyboard.press('End');
      await untilText(frame, 'Your café is open!');
      await untilCafe(page);
      await inspect(context, 'milestone-end');
    },
  },
];

/** The film must have the keyboard, because Escape ends it. */
export async function leaveFilm(page: Page): Promise<void> {
  await untilLargeFilm(page, /Act \d/);
  const view = await clusterView(page);
  await until('the keyboard in the film', () => view.evaluate<boolean>('document.hasFocus()'), Boolean);
  await page.keyboard.press('Escape');
  await untilGroup(page, 'Milestone', ({ width }) => width > 300);
}

async function untilLargeFilm(page: Page, words: string | RegExp): Promise<void> {
  await untilGroup(page, 'Cluster view', ({ width }) => width > 0.7 * (page.viewportSize()?.width ?? 0));
  await card(await clusterView(page), words).waitFor();
}

async function openCafe(page: Page): Promise<void> {
  await press(await lessonPage(page), 'Open the café');
  await untilCafe(page);
}

async function untilCafe(page: Page): Promise<void> {
  await untilTabs(page, ['Milestone', 'App:', 'Kubelab']);
  await untilGroup(page, 'App:', ({ width, height }) => width > 780 && height > 550);
  const app = await webview(page, '.app-page');
  // The frontend needs some seconds before it listens.
  await untilOffered(app.frameLocator('iframe').getByText('Latte').first(), async (isFirst) => {
    if (!isFirst) await app.getByLabel('Address').press('Enter');
  });
}

function closeTab(page: Page, title: string): Promise<void> {
  return editorTab(page, title).click({ button: 'middle' });
}

/** Waits until the editor group with this tab has the expected size. A hidden group has none. */
function untilGroup(
  page: Page,
  tab: string,
  isExpected: (size: { width: number; height: number }) => boolean,
): Promise<unknown> {
  const group = page.locator('.editor-group-container').filter({ has: page.locator('.tab', { hasText: tab }) });
  return until(
    `the size of the group with ${tab}`,
    () => group.first().boundingBox(),
    (box) => box !== null && isExpected(box),
  );
}
