// Uses the page in Chromium without a pointer, and checks each state with axe.
import { expect } from '@playwright/test';
import { answer, runCommand } from '../../test/web-app/file-steps.ts';
import { test } from '../../test/web-app/page-tests.ts';
import { audit, tabTo, untilFocused } from '../../test/web-app/window.ts';

test('the keyboard starts lesson 1 from Home, and reaches every area and leaves it', async ({ openPage }) => {
  const tab = await openPage('', { colorScheme: 'dark' });
  const { page, lesson, home } = tab;
  const press = async (key: string, area?: string): Promise<void> => {
    await page.keyboard.press(key);
    if (area !== undefined) await untilFocused(page.locator(area));
  };
  await tabTo(tab, home.getByRole('link', { name: 'Start lesson 1' }));
  await press('Enter');
  await tab.untilTerminalShows('what-a-cluster-is $');
  await tabTo(tab, lesson.getByRole('button', { name: /^Run/ }).first());
  await audit(tab, 'lesson 1');
  await press('Enter');
  await lesson.getByRole('button', { name: 'Next task' }).waitFor();
  await press('F6', '.pane.picture');
  await press('F6', '.xterm');
  await page.keyboard.type('kubectl get wrong');
  await press('Control+Backspace');
  await page.keyboard.type('namesp\t\n');
  await tab.untilTerminalShows('kube-public');
  await press('Shift+Tab', '.terminals .pane-bar');
  await press('F6', '.top .to-home');
  await press('Tab');
  await press('Enter');
  await home.locator('a[href$="lesson/first-pod"]').first().waitFor();
  await press('F6', '.home-area');
  await tabTo(tab, home.locator('a[href$="lesson/first-pod"]').first());
  await press('Enter');
  await tab.untilTerminalShows('first-pod $');
  await press('F6', '.cm-content');
  await press('F1', 'dialog input');
  await audit(tab, 'the list of commands');
  await press('Escape', '.cm-content');
  await press('F6', '.pane.picture');
  await press('Shift+F6', '.cm-content');
  await press('Escape');
  await tabTo(tab, page.locator('.pane.picture'));

  const splitter = page.getByRole('separator', { name: 'Width of the lesson' });
  const width = async (): Promise<number> => Math.round((await page.locator('.pane.side').boundingBox())?.width ?? 0);
  const before = await width();
  await splitter.press('ArrowRight');
  expect(await width()).toBe(before + 41);
  await press('Enter');
  expect(await width()).toBe(before);
  expect(tab.errors).toEqual([]);
});

test('the tree, its menu, the debugger and the settings work by keyboard', async ({ openPage }) => {
  const tab = await openPage('#/playground');
  const { page } = tab;
  const press = async (...keys: string[]): Promise<void> => {
    for (const key of keys) await page.keyboard.press(key);
  };
  await tab.untilTerminalShows('workspace $');
  await audit(tab, 'the playground');
  await tabTo(tab, page.getByRole('tab', { name: 'Files' }));
  await press('ArrowRight');
  await tabTo(tab, page.getByRole('tree'));
  await press('ArrowDown', 'ArrowRight', 'Shift+F10');
  await untilFocused(page.getByRole('menuitem', { name: 'Add a Worker Node' }));
  await audit(tab, 'the menu of a row');
  await press('Enter');
  await page.getByRole('treeitem', { name: /^node-4/ }).waitFor();

  // These are the words of the lesson about time.
  await runCommand(tab, 'Kubelab: Add a Breakpoint…', 'A component writes', 'kube-scheduler');
  await page.getByText('Pauses at: write kube-scheduler').waitFor();
  await tab.type('kubectl run last --image=nginx:1.27');
  const stack = page.getByRole('tree', { name: 'Call Stack' });
  await stack.getByText(/^Scheduler changed Pod/).waitFor();
  await press('F6');
  await tabTo(tab, stack);
  await press('ArrowRight');
  await stack.getByText('Changed fields').waitFor();
  await audit(tab, 'the debugger');
  await press('Shift+Tab', 'Shift+Tab', 'Enter');
  await untilFocused(tab.terminal);
  await tab.type('kubectl wait --for=condition=Ready pod/last');
  await tab.untilTerminalShows('condition met');

  await runCommand(tab, 'Settings', 'kubelab.workers');
  await page.keyboard.type('201\n');
  await page.getByText('kubelab.workers must be a whole number from 1 to 200.').waitFor();
  await audit(tab, 'a rejected value');
  await answer(tab, '2');
  for (const value of ['other', '']) await runCommand(tab, 'Settings', 'kubelab.namespace', value);
  await runCommand(tab, 'Settings');
  await page.getByRole('option', { name: /^kubelab.namespace default/ }).waitFor();
  await page.getByRole('option', { name: /^kubelab.workers 2/ }).waitFor();
  expect(tab.errors).toEqual([]);
});
