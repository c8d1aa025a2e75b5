// Tests the terminal of the web app in Chromium: its height, the keys of bash, and a shell that outlives its tab.
import { expect } from '@playwright/test';
import { ready, runCommand } from '../../test/web-app/file-steps.ts';
import { test } from '../../test/web-app/page-tests.ts';
import { LESSON_1 } from '../../test/web-app/window.ts';

test('the terminal of a lesson grows to 14 rows, has the keys of bash, and neither Ctrl+W nor its close button loses work', async ({
  openPage,
}) => {
  const tab = await openPage(LESSON_1);
  const { page } = tab;
  await tab.untilTerminalShows('$');
  await expect.poll(() => tab.terminal.locator('.xterm-rows > div').count()).toBeLessThan(6);
  await tab.type('word=kept; echo one two');
  await tab.untilTerminalShows(/two\s*one\stwo.*\$/);
  expect(await tab.terminal.locator('.xterm-rows > div').count()).toBeGreaterThanOrEqual(14);
  for (const key of 'Control+r o n Control+e Alt+ArrowLeft Control+f Control+k Control+y Control+y Enter'.split(' '))
    await page.keyboard.press(key);
  await tab.untilTerminalShows(/twowo\s*one\stwowo/);

  page.on('dialog', (dialog) => void dialog.dismiss());
  await page.keyboard.down('Control');
  await page.close({ runBeforeUnload: true });
  await page.getByText('To delete a word, press Ctrl+Backspace.').first().waitFor();
  await page.keyboard.up('Control');

  await page.getByRole('button', { name: 'Close Terminal' }).click();
  await tab.lesson.getByText('Your shell is still').waitFor();
  await page.getByText('Click + to open it.').waitFor();
  await tab.press('Open the terminal');
  await tab.type('echo is-$word');
  await tab.untilTerminalShows(/twowo.*is-kept/);
  expect(tab.errors).toEqual([]);
});

test('an action opens a second terminal while a watch runs in the first', async ({ openPage }) => {
  const tab = await ready(openPage('#/playground'));
  await tab.type('kubectl get nodes -w');
  await tab.untilTerminalShows('VERSION');
  await runCommand(tab, 'Get Pods');
  await expect(tab.page.locator('.xterm-rows:visible')).toContainText('No resources found');
  await expect(tab.page.getByRole('tab', { name: 'Terminal' })).toHaveCount(2);
  expect(tab.errors).toEqual([]);
});
