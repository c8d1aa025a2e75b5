// Takes the course as a learner does: from the details page through the first lesson, a lesson with a file, a drill,
// and lessons on etcd.
import { clusterPage, pastBar, readyPods, returnToLive } from './cluster-page.ts';
import { etcdLessons } from './etcd-lessons.ts';
import { firstPages } from './first-pages.ts';
import { homePage, startFirstLesson } from './home.ts';
import {
  enterScript,
  clickLessonRow,
  inspect,
  lessonPage,
  lessonText,
  press,
  typeInTerminal,
  unfold,
  untilReplyInSight,
  untilTabs,
  untilTerminalHas,
  untilText,
} from './lesson.ts';
import { type Step, takeScreenshots } from './step.ts';
import { clickLens, closeTab, openSideBar, runCommand, treeRow, typeOver, until } from './workbench-actions.ts';

const first = lessonText('lessons', 1);
const withFile = lessonText('lessons', 3);

export const firstLesson: readonly Step[] = [
  ...firstPages,
  {
    name: 'the entry in Get Started opens Home, and its button starts the first lesson',
    async act(context) {
      const { page } = context;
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
    },
  },
  {
    name: 'a mistake in the terminal gets its own hint, and Run meets the goal',
    async act(context) {
      const frame = await lessonPage(context.page);
      await typeInTerminal(context.page, 'kubectl get machines');
      await frame.locator('.hint').waitFor();
      await inspect(context, '2-hint');
      await press(frame, /^Run/);
      await press(frame, 'Next task');
      await untilText(frame, 'Task 2 of');
    },
  },
  {
    name: 'a finished task shows the steps that led to its result, and each opens in the cluster view',
    async act(context) {
      const frame = await lessonPage(context.page);
      await press(frame, /^Run/);
      await frame.locator('.step').last().click();
      const cluster = await clusterPage(context.page);
      await pastBar(cluster).waitFor();
      await inspect(context, '3-trace');
      await returnToLive(cluster);
      await press(frame, 'Next task');
    },
  },
  {
    name: 'the keyboard answers a question, and the pass is announced with the next lesson',
    async act(context) {
      const { page } = context;
      const frame = await lessonPage(page);
      await frame.getByRole('radio').first().focus();
      await page.keyboard.press('Space');
      await inspect(context, '4-question');
      await page.keyboard.press('Enter');
      await untilReplyInSight(frame);
      await press(frame, /^Run/);
      await untilText(frame, 'Lesson passed');
      await frame.getByRole('button', { name: 'Start next lesson' }).waitFor();
      await page
        .locator('.part.sidebar')
        .getByText(/^1 of \d+ lessons/)
        .waitFor();
      await takeScreenshots(context, 'lesson-5-pass', () => inspect(context, '5-pass'));
    },
  },
  {
    name: 'a lesson with a file has three columns at 1280 x 720, and Apply meets its goal',
    async act(context) {
      const { page } = context;
      const frame = await lessonPage(page);
      await page.setViewportSize({ width: 1280, height: 720 });
      await treeRow(page, withFile.title).click();
      await press(frame, /^Start lesson$/);
      await untilText(frame, 'Task 1 of');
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
      await takeScreenshots(context, 'lesson-6-file', () => inspect(context, '6-file'));
    },
  },
  {
    name: 'the cluster view asks the question while the lesson page is closed',
    async act(context) {
      const { page } = context;
      const cluster = await clusterPage(page);
      await closeTab(page, 'Lesson');
      await cluster.locator('.lesson-strip').getByRole('radio').first().check();
      await context.shoot('lesson-7-strip');
      await cluster.getByRole('button', { name: 'Submit answer' }).click();
      await untilTabs(page, ['Lesson', 'web.yaml', 'Cluster view', 'Kubelab']);
      await untilReplyInSight(await lessonPage(page));
    },
  },
  {
    name: '"Try on a copy" leaves the cluster as it is, Undo takes back a change, and Skip task goes on',
    async act(context) {
      const { page } = context;
      const frame = await lessonPage(page);
      const cluster = await clusterPage(page);
      await returnToLive(cluster);
      await unfold(frame, 'Try on a copy');
      await frame.getByRole('textbox').fill('kubectl delete deployment web');
      await press(frame, 'Run on the copy');
      await untilText(frame, 'deployments/web');
      await inspect(context, '8-what-if');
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
    },
  },
  {
    name: 'a reset restores the file, and offers the edit that it replaced',
    async act(context) {
      const { page } = context;
      const frame = await lessonPage(page);
      await typeOver(page, 'replicas', 'replicas: 7');
      await press(frame, 'Reset lesson');
      await untilText(frame, 'Task 1 of');
      await page.locator('.monaco-editor .view-line').filter({ hasText: 'replicas:\u00a03' }).first().waitFor();
      await inspect(context, '9-reset');
      await press(frame, 'Compare your web.yaml');
      await page.locator('.monaco-diff-editor .view-line').filter({ hasText: 'replicas:\u00a07' }).first().waitFor();
    },
  },
  {
    name: 'a finished lesson stays readable while another one runs',
    async act(context) {
      const { page } = context;
      await openSideBar(page, 'Lessons');
      await treeRow(page, first.title).click();
      const frame = await lessonPage(page);
      await untilText(frame, 'What you saw');
      await frame.getByRole('button', { name: `Back to ${withFile.title}` }).waitFor();
      await inspect(context, '10-reference');
    },
  },
  {
    name: 'a drill has a clock and points, ends with a post-mortem, and announces its pass while the page is closed',
    async act(context) {
      const { page } = context;
      const drill = lessonText('drills', 1);
      const frame = await lessonPage(page);
      await clickLessonRow(page, 'drills', 1);
      await frame.getByRole('checkbox').check();
      await press(frame, 'Start drill');
      await frame.getByRole('timer').waitFor();
      await press(frame, 'Hint, costs 1 point');
      await (await clusterPage(page)).getByText('During a drill').waitFor();
      await takeScreenshots(context, 'lesson-11-drill', () => inspect(context, '11-drill'));
      await untilTerminalHas(page, { rows: 15, widthPx: 700 });
      const { width = 0 } = (await page.locator('.editor-group-container .xterm-rows').boundingBox()) ?? {};
      await typeInTerminal(page, 'vi notes.txt');
      await untilTabs(page, ['Drill', 'notes.txt', 'Cluster view', 'Kubelab']);
      await closeTab(page, 'notes.txt');
      await untilTerminalHas(page, { rows: 15, widthPx: width });
      await press(frame, 'End and see why');
      await untilText(frame, 'What was wrong');
      await frame.locator('.step').last().click();
      await pastBar(await clusterPage(page)).waitFor();
      await inspect(context, '12-post-mortem');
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
    },
  },
  ...etcdLessons,
];
