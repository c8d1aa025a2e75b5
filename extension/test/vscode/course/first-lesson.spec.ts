// Takes the course as a learner does: the first lesson, a lesson with a file, and a drill.
import { clusterPage, clusterView, pastBar, readyPods, returnToLive } from '../../drive/cluster-page.ts';
import { homePage, startFirstLesson } from '../../drive/home.ts';
import {
  clickLessonRow,
  enterScript,
  inspect,
  lessonPage,
  lessonText,
  press,
  startLesson,
  typeInTerminal,
  unfold,
  untilReplyInSight,
  untilTabs,
  untilTerminalHas,
  untilText,
} from '../../drive/lesson.ts';
import { takeScreenshots } from '../../drive/vscode-window.ts';
import {
  clickLens,
  closeTab,
  openSideBar,
  runCommand,
  treeRow,
  typeOver,
  until,
} from '../../drive/workbench-actions.ts';
import { test } from '../fixtures.ts';

const first = lessonText('lessons', 1);
const withFile = lessonText('lessons', 3);

// A test checks that the files of lessons have no minimap, so the window keeps the default.
test.use({ settings: { 'editor.minimap.enabled': undefined }, viewport: { width: 1280, height: 720 } });

test('a learner passes the first lesson, and reads it again during another one', async ({ vscode, page }) => {
  await test.step('the entry in Get Started opens Home, and its button starts the first lesson', async () => {
    await page.setViewportSize({ width: 1366, height: 768 });
    await runCommand(page, 'Welcome: Open Walkthrough...', 'Learn Kubernetes');
    await page.locator('.getting-started-step .step-title').getByText('Start the course').click();
    await page.locator('.getting-started-step').getByText('Open the Course').click();
    await homePage(page);
    await openSideBar(page, 'Lessons');
    await treeRow(page, first.title).waitFor();
    await startFirstLesson(page);
    await untilTabs(page, ['Lesson', 'Cluster view', 'Kubelab']);
    await (await clusterPage(page)).locator('kl-architecture [data-object="nodes/node-1"]').first().waitFor();
  });
  await test.step('a mistake in the terminal gets its own hint, and Run meets the goal', async () => {
    const frame = await lessonPage(page);
    await typeInTerminal(page, 'kubectl get machines');
    await frame.locator('.hint').waitFor();
    await inspect(vscode, '2-hint');
    await press(frame, /^Run/);
    await press(frame, 'Next task');
    await untilText(frame, 'Task 2 of');
  });
  await test.step('a finished task shows the steps that led to its result, and each opens in the cluster view', async () => {
    const frame = await lessonPage(page);
    await press(frame, /^Run/);
    await frame.locator('.step').last().click();
    const cluster = await clusterView(page);
    await pastBar(cluster).waitFor();
    await inspect(vscode, '3-trace');
    await returnToLive(cluster);
    await press(frame, 'Next task');
  });
  await test.step('the keyboard answers a question, and the pass is announced with the next lesson', async () => {
    const frame = await lessonPage(page);
    await frame.getByRole('radio').first().focus();
    await page.keyboard.press('Space');
    await inspect(vscode, '4-question');
    await page.keyboard.press('Enter');
    await untilReplyInSight(frame);
    await press(frame, /^Run/);
    await untilText(frame, 'Lesson passed');
    await frame.getByRole('button', { name: 'Start next lesson' }).waitFor();
    await page
      .locator('.part.sidebar')
      .getByText(/^1 of \d+ lessons/)
      .waitFor();
    await takeScreenshots(vscode, 'lesson-5-pass', () => inspect(vscode, '5-pass'));
  });
  await test.step('a finished lesson stays readable while another one runs', async () => {
    await treeRow(page, withFile.title).click();
    await press(await lessonPage(page), /^Start lesson$/);
    await untilTabs(page, ['Lesson', 'web.yaml', 'Cluster view', 'Kubelab']);
    await openSideBar(page, 'Lessons');
    await treeRow(page, first.title).click();
    const frame = await lessonPage(page);
    await untilText(frame, 'What you saw');
    await frame.getByRole('button', { name: `Back to ${withFile.title}` }).waitFor();
    await inspect(vscode, '10-reference');
  });
});

test('a learner applies, tries, undoes and resets in a lesson with a file', async ({ vscode, page, shoot }) => {
  await startLesson(page, 'lessons', 3);
  await test.step('a lesson with a file has three columns at 1280 x 720, and Apply meets its goal', async () => {
    const frame = await lessonPage(page);
    await untilTabs(page, ['Lesson', 'web.yaml', 'Cluster view', 'Kubelab']);
    await clickLens(page, 'Apply');
    await frame.getByRole('button', { name: 'Next task' }).waitFor();
    await until(
      'a low terminal',
      () => page.locator('.editor-group-container .xterm-rows > div').count(),
      (rows) => rows < 6,
    );
    await typeInTerminal(page, 'ls');
    await untilTerminalHas(page, { rows: 12, widthPx: 800 });
    await page.locator('.editor-group-container .monaco-editor .minimap').waitFor({ state: 'hidden' });
    await takeScreenshots(vscode, 'lesson-6-file', () => inspect(vscode, '6-file'));
  });
  await test.step('the cluster view asks the question while the lesson page is closed', async () => {
    const cluster = await clusterPage(page);
    await closeTab(page, 'Lesson');
    await cluster.locator('.lesson-strip').getByRole('radio').first().check();
    await shoot('lesson-7-strip');
    await cluster.getByRole('button', { name: 'Submit answer' }).click();
    await untilTabs(page, ['Lesson', 'web.yaml', 'Cluster view', 'Kubelab']);
    await untilReplyInSight(await lessonPage(page));
  });
  await test.step('"Try on a copy" leaves the cluster as it is, Undo takes back a change, and Skip task goes on', async () => {
    const frame = await lessonPage(page);
    const cluster = await clusterPage(page);
    await returnToLive(cluster);
    await unfold(frame, 'Try on a copy');
    await frame.getByRole('textbox').fill('kubectl delete deployment web');
    await press(frame, 'Run on the copy');
    await untilText(frame, 'deployments/web');
    await inspect(vscode, '8-what-if');
    await readyPods(cluster, 'web', 3);
    await typeInTerminal(page, 'kubectl scale deployment web --replicas=1');
    await readyPods(cluster, 'web', 1);
    await press(frame, 'Undo');
    await readyPods(cluster, 'web', 3);
    await press(frame, 'Skip task');
    await press(frame, 'Next task');
    await untilText(frame, 'Task 3 of');
    // The new task opens a controller, and the trail leads out of it.
    await cluster.locator('.crumb-here').filter({ hasText: 'ReplicaSet' }).waitFor();
    await readyPods(await clusterPage(page), 'web', 3);
  });
  await test.step('a reset restores the file, and offers the edit that it replaced', async () => {
    const frame = await lessonPage(page);
    await typeOver(page, 'replicas', 'replicas: 7');
    await press(frame, 'Reset lesson');
    await untilText(frame, 'Task 1 of');
    await page.locator('.monaco-editor .view-line').filter({ hasText: 'replicas:\u00a03' }).first().waitFor();
    await inspect(vscode, '9-reset');
    await press(frame, 'Compare your web.yaml');
    await page.locator('.monaco-diff-editor .view-line').filter({ hasText: 'replicas:\u00a07' }).first().waitFor();
  });
});

test('a drill has a clock and points, ends with a post-mortem, and announces its pass while the page is closed', async ({
  vscode,
  page,
}) => {
  const drill = lessonText('drills', 1);
  await clickLessonRow(page, 'drills', 1);
  const frame = await lessonPage(page);
  await frame.getByRole('checkbox').check();
  await press(frame, 'Start drill');
  await frame.getByRole('timer').waitFor();
  await press(frame, 'Hint, costs 1 point');
  await (await clusterPage(page)).getByText('During a drill').waitFor();
  await takeScreenshots(vscode, 'lesson-11-drill', () => inspect(vscode, '11-drill'));
  await untilTerminalHas(page, { rows: 15, widthPx: 700 });
  const { width = 0 } = (await page.locator('.editor-group-container .xterm-rows').boundingBox()) ?? {};
  await typeInTerminal(page, 'vi notes.txt');
  await untilTabs(page, ['Drill', 'notes.txt', 'Cluster view', 'Kubelab']);
  await closeTab(page, 'notes.txt');
  await untilTerminalHas(page, { rows: 15, widthPx: width });
  await press(frame, 'End and see why');
  await untilText(frame, 'What was wrong');
  await frame.locator('.step').last().click();
  await pastBar(await clusterView(page)).waitFor();
  await inspect(vscode, '12-post-mortem');
  await press(frame, 'Try again');
  await frame.getByRole('timer').waitFor();
  await closeTab(page, 'Drill');
  await enterScript(page, drill.tasks[0]?.solution ?? '');
  await page.locator('.notification-toast').filter({ hasText: 'Drill passed' }).getByText('Show Result').click();
  await untilText(await lessonPage(page), /Drill passed: (\d+) of \1 points/);
  await press(await lessonPage(page), 'Back to my files');
  await page.locator('.editor-group-container .xterm').waitFor({ state: 'detached' });
  await page.locator('.editor-group-container').nth(1).waitFor({ state: 'detached' });
  await page.locator('.part.sidebar').waitFor();
});
