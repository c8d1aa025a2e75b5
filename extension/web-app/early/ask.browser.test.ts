// Tests questions in the built page in Chromium: on Home, in the palette and in the terminal, with an answer and its
// example.
import { expect } from '@playwright/test';
import type { PageTab } from '../../test/web-app/driver.ts';
import { test } from '../../test/web-app/page-tests.ts';
import { audit, goTo, untilAddress } from '../../test/web-app/window.ts';

const EXAMPLE = '#/example/answer/port-vs-targetport/1';
const ANSWER = '#/manual/answers/port-vs-targetport';

async function look(tab: PageTab, state: string): Promise<void> {
  await tab.page.screenshot({ path: `out/screenshots/ask-${state}.png` });
  await audit(tab, state);
}

test('a question on Home leads to an answer, whose example survives a reload and notes no progress', async ({
  openPage,
}) => {
  const tab = await openPage('#/ask', { serviceWorkers: 'block', viewport: { width: 1280, height: 720 } });
  const { page, home, lesson } = tab;
  await home.getByRole('heading', { name: 'What went wrong?' }).waitFor();
  await look(tab, 'list');
  await home.getByRole('searchbox').fill('best pizza in Naples');
  await home.getByText('Nothing fits').waitFor();
  await home.getByRole('searchbox').fill('port vs targetPort');
  await home.getByRole('listitem').first().waitFor();
  await look(tab, 'hits');
  await home.getByRole('listitem').getByRole('link').first().click();
  const showMe = page.frameLocator('iframe[title=Manual]').getByRole('button', { name: 'Show me' });
  await showMe.waitFor();
  await look(tab, 'answer');
  await showMe.click();
  await tab.press('Run kubectl exec');
  await tab.untilTerminalShows('Failed to connect');
  await look(tab, 'example');
  await untilAddress(tab, EXAMPLE);
  await page.reload();
  await tab.press('Change and apply it for me');
  await lesson.getByText('The client still calls port 80').waitFor();
  await look(tab, 'changed');
  await tab.type('kubelab help apply vs create | head -3');
  await tab.untilTerminalShows('Answer: kubectl apply');
  await lesson.getByRole('button', { name: 'Leave', exact: true }).click();
  await showMe.waitFor();
  await page.getByRole('link', { name: 'Home' }).click();
  await home.getByText('See what Kubernetes').waitFor();
  expect(tab.errors).toEqual([]);
});

test('in the single file, a card, a hover, the terminal and the palette lead to answers', async ({
  openPage,
  site,
}) => {
  const tab = await openPage(site.singleFileUrl + EXAMPLE, {
    colorScheme: 'dark',
    viewport: { width: 1280, height: 720 },
  });
  const { page } = tab;
  await tab.untilTerminalShows('$');
  await tab.cluster.locator('.card.bad .explain-button').click();
  await tab.cluster.getByRole('button', { name: /^Read: / }).click();
  await untilAddress(tab, ANSWER);
  await page.goBack();
  await tab.editor.getByRole('button', { name: 'Why?' }).waitFor();
  await tab.editor.getByText('targetPort').click();
  await page.keyboard.press('ControlOrMeta+i');
  const link = page.getByRole('link', { name: 'Answer: port' });
  await link.waitFor();
  await look(tab, 'hover');
  await link.click();
  await untilAddress(tab, ANSWER);
  await page.goBack();
  await tab.type('kubelab help why CrashLoopBackOff | head -3');
  await tab.untilTerminalShows('Answer: What does');
  await page.emulateMedia({ contrast: 'more' });
  await page.keyboard.press('F1');
  await page.locator('dialog[open] input').fill('requests vs limits');
  await page.getByRole('option', { name: 'Requests or limits?' }).waitFor();
  await look(tab, 'palette');
  await page.keyboard.press('Enter');
  await untilAddress(tab, '#/manual/answers/requests-vs-limits');
  await look(tab, 'contrast');
  expect(tab.errors).toEqual([]);
});

test('the manual asks before its lesson replaces an unfinished one', async ({ openPage }) => {
  const tab = await openPage('#/lesson/what-a-cluster-is', { serviceWorkers: 'block' });
  const { page } = tab;
  const toLesson = page.frameLocator('iframe[title=Manual]').getByRole('button', { name: 'Services' });
  await tab.untilTerminalShows('what-a-cluster-is $');
  await tab.type('kubectl get nodes');
  await tab.untilTerminalShows('node-1');
  await page.evaluate(`location.hash = '${ANSWER}'`);
  await toLesson.click();
  await page.getByRole('dialog', { name: /^Open “Services/ }).press('Escape');
  await untilAddress(tab, ANSWER);
  await toLesson.click();
  await page.getByRole('button', { name: 'Open It' }).click();
  await tab.untilTerminalShows('services $');
  expect(tab.errors).toEqual([]);
});

test('during a mock exam, neither the terminal, the palette nor the manual gives an answer', async ({ openPage }) => {
  const tab = await openPage(ANSWER, { serviceWorkers: 'block', viewport: { width: 1280, height: 720 } });
  const { page } = tab;
  const manual = page.frameLocator('iframe[title=Manual]');
  const seed = page.frameLocator('iframe[data-view="kubelab.exam"]').getByLabel('Seed');
  await manual.getByRole('button', { name: 'Show me' }).waitFor();
  await goTo(tab, 'Exams');
  await tab.home.getByRole('button', { name: 'Start a CKAD mock exam' }).click();
  await seed.fill('1');
  await seed.press('Enter');
  await tab.untilTerminalShows('task-1 ');
  await tab.type('kubelab help port vs targetPort');
  await tab.untilTerminalShows('kubelab: command not found');
  await page.keyboard.press('F1');
  await page.locator('dialog[open] input').fill('port vs targetPort');
  await page.getByRole('option', { name: 'Answers are not available' }).waitFor();
  await page.keyboard.press('Escape');
  await page.evaluate(`location.hash = '${ANSWER}'`);
  await manual.getByText('Answers are not available').waitFor();
  await look(tab, 'exam');
  await manual.getByRole('button', { name: 'Search' }).click();
  await manual.getByRole('combobox').fill('targetPort');
  await manual.getByRole('option').first().waitFor();
  expect(
    await manual
      .locator('.hit-title small')
      .filter({ hasText: /Answer|Lesson/ })
      .count(),
  ).toBe(0);
  expect(tab.errors).toEqual([]);
});
