// Goes between lessons, the playground and a mock exam in Chromium, with reloads.
import { expect } from '@playwright/test';
import { scoreOf } from '../../../lab-cluster/index.ts';
import { drawnSitting, quickestTasks } from '../../test/drive/exam.ts';
import { runCommand } from '../../test/web-app/file-steps.ts';
import { test } from '../../test/web-app/page-tests.ts';
import { audit, goTo, LESSON_1, untilAddress } from '../../test/web-app/window.ts';
import { runnable } from '../../../lab-cluster/features/course/solution/runnable.ts';

const MARKUP = '<img src=x class=injected>';

test('a lesson and the playground keep their state, and the texts of users stay text', async ({ openPage }) => {
  const tab = await openPage(`#/lesson/${MARKUP}`);
  const { page } = tab;
  await tab.home.getByText('This course has nothing at').waitFor();
  await tab.home.getByRole('link', { name: 'Start lesson 1' }).click();
  await tab.type('kubectl get nodes');
  await tab.press('Next task');

  await page.evaluate("location.hash = '/lesson/services'");
  await page.getByRole('dialog', { name: /^Open “Services/ }).press('Escape');
  await untilAddress(tab, LESSON_1);
  await tab.type('kubectl create configmap kept');
  await tab.untilTerminalShows(/kept created.*what-a-cluster-is/);
  await goTo(tab, 'Paths');
  await tab.terminal.waitFor({ state: 'hidden' });
  await page.evaluate("location.hash = '/lesson/what-a-cluster-is'");
  await tab.lesson.getByText('Task 2 of 3').waitFor();
  await tab.type('kubectl get configmaps -o name');
  await tab.untilTerminalShows('configmap/kept');
  await page.evaluate("location.hash = '/playground'");
  await untilAddress(tab, '#/playground');
  await tab.untilTerminalShows('workspace $');
  await tab.type('kubectl create configmap mine');
  await tab.untilTerminalShows('mine created');
  await runCommand(tab, 'Add Bookmark', MARKUP);
  await page.getByRole('tab', { name: 'Bookmarks' }).click();
  await page.getByRole('treeitem').getByText(MARKUP).click({ button: 'right' });
  await page.getByRole('menu', { name: MARKUP }).press('Escape');
  await runCommand(tab, 'Continue from a Bookmark');
  await page.getByRole('option').getByText(MARKUP).waitFor();
  expect(await page.locator('.injected').count()).toBe(0);
  await page.reload();
  await tab.type('kubectl get configmaps -o name');
  await tab.untilTerminalShows('configmap/mine');
  expect(await tab.editorText()).toContain('kind: Deployment');

  await goTo(tab, 'Home');
  await tab.home.getByRole('link', { name: 'Continue' }).click();
  await tab.untilTerminalShows('what-a-cluster-is $');
  await tab.lesson.getByText('Task 2 of 3').waitFor();
  expect([await page.locator('.xterm').count(), await tab.editor.count()]).toEqual([1, 0]);

  await goTo(tab, 'Exams');
  await tab.home.getByRole('button', { name: 'Start a CKAD mock exam' }).click();
  await expect(page.getByRole('tab')).toHaveText(['Mock Exam', 'Resources']);
  const exam = page.frameLocator('iframe[data-view="kubelab.exam"]');
  await expect(exam.getByRole('button', { name: 'Start the exam' })).toBeInViewport();
  expect(tab.errors).toEqual([]);
});

test('a mock exam runs from its start to its grade, which a reload keeps', async ({ openPage }) => {
  const sitting = drawnSitting('CKAD', 1);
  const [solved = 0] = quickestTasks(sitting);
  const tab = await openPage('#/playground', { colorScheme: 'dark' });
  const { page } = tab;
  const exam = page.frameLocator('iframe[data-view="kubelab.exam"]');
  const press = (name: string | RegExp): Promise<void> => exam.getByRole('button', { name }).first().press('Enter');
  await tab.untilTerminalShows('workspace $');
  await goTo(tab, 'Exams');
  await tab.home.getByRole('button', { name: 'Start a CKAD mock exam' }).click();
  await exam.getByLabel('Seed').fill('1');
  await audit(tab, 'before the exam');
  await exam.getByLabel('Seed').press('Enter');
  await tab.untilTerminalShows('task-1 ');
  expect(await page.getByRole('tab').allInnerTexts()).toEqual(['Mock Exam', 'Terminal']);
  await press(new RegExp(`^Task ${solved + 1},`));
  await tab.untilTerminalShows(`task-${solved + 1} `);
  await tab.type(`{\n${runnable(sitting.tasks[solved]?.solution ?? '').trimEnd()}\n}; echo "is" solved`);
  await tab.untilTerminalShows('is solved');
  await goTo(tab, 'Playground');
  await page.getByText('A mock exam is running. End it first.').waitFor();
  await audit(tab, 'a task of the exam');

  await press('End the exam');
  await page.getByRole('dialog').waitFor();
  await audit(tab, 'a question');
  await page.getByRole('button', { name: 'End Exam' }).click();
  await exam.getByText(`You solved 1 of ${sitting.tasks.length} tasks`).waitFor();
  await audit(tab, 'the score');
  expect(await page.getByRole('button', { name: 'Share' }).count()).toBe(0);
  const graded = sitting.tasks.map((task, index) => ({
    ...task,
    results: task.goals.map(() => ({ isMet: index === solved, found: '' })),
  }));
  const { percent } = scoreOf('CKAD', graded);
  await page.reload();
  expect(await exam.locator('.ring b').innerText()).toBe(String(percent));
  await goTo(tab, 'Exams');
  await tab.home.getByText(`1 attempt · best ${percent} %`).waitFor();
  expect(tab.errors).toEqual([]);
});
