// Uses the terminals before and after the user trusts the folder: their real files, their keys and their tabs.
import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { expect, type Page } from '@playwright/test';
import { isOldestVscode } from '../../../../scripts/lib/code-server-install.mjs';
import { desktopDefaults } from '../../../../scripts/lib/settings.mjs';
import {
  inspect,
  lessonPage,
  press,
  startLesson,
  typeInTerminal,
  untilTabs,
  untilTerminalHas,
  untilText,
} from '../../drive/lesson.ts';
import { typeInPanel, untilTerminal } from '../../drive/panel-terminal.ts';
import { closeTab, runCommand } from '../../drive/workbench-actions.ts';
import { test } from '../fixtures.ts';

/** The oldest VS Code does not ask before it opens our terminal in an untrusted folder. */
const asksForTrust = !isOldestVscode;
const SIZE = { rows: 14, widthPx: 550 };

/** Keys, and what the command then prints. A text that begins with a capital letter names a key. */
const EDITS: readonly (readonly [readonly string[], string])[] = [
  [['echo one wrong', 'Control+w', 'two'], 'one two'],
  [['Control+p', 'Alt+ArrowLeft', 'Control+f', 'Control+k', 'Control+y', 'Control+y'], 'one twowo'],
  [['echo ', 'Alt+.', '-x', 'Alt+Backspace', 'y', 'Alt+b', 'Alt+b', 'Alt+f', 'z'], 'twowoz-y'],
  [['Control+r', 'one', 'Control+e', ' three'], 'one twowo three'],
];

test.use({ settings: desktopDefaults, workspace: 'untrusted samples' });

test('in an untrusted folder, the terminal writes no real file, and says so', async ({ page, folder, shoot }) => {
  await runCommand(page, 'Kubelab: Open a Terminal');
  // A remote window, as this one is, opens the terminal after Cancel too.
  if (asksForTrust) await page.locator('.monaco-dialog-box').getByRole('button', { name: 'Cancel' }).click();
  await untilTerminal(page, '$');
  await typeInPanel(page, 'echo new > new.txt; rm pod.yaml\n', 'not trusted this folder');
  expect([existsSync(path.join(folder, 'new.txt')), existsSync(path.join(folder, 'pod.yaml'))]).toEqual([false, true]);
  await shoot('22-files-untrusted');
});

test('a lesson leads to trust in the folder, and the terminal then writes real files', async ({
  vscode,
  page,
  folder,
  shoot,
}) => {
  await test.step('a lesson explains the question about trust before VS Code asks it, and its terminal has 14 rows at 1366 × 768', async () => {
    const dialog = page.locator('.monaco-dialog-box');
    await page.setViewportSize({ width: 1366, height: 768 });
    await startLesson(page, 'lessons', 1);
    const frame = await lessonPage(page);
    if (asksForTrust) {
      await untilText(frame, 'VS Code will ask whether you trust this folder');
      expect(await dialog.count()).toBe(0);
      await inspect(vscode, 'terminal-trust');
      await press(frame, 'Open the terminal');
      await dialog.getByRole('button', { name: /^Trust/ }).click();
    }
    await untilRow(page, /\$\s*$/);
    await untilTerminalHas(page, SIZE);
    await frame.locator('.terminal-note').waitFor({ state: 'hidden' });
  });
  await test.step('Ctrl+W, E, P, F, K, R, Y, Alt+. and the word keys reach the shell', async () => {
    await typeInTerminal(page, 'ssh node-1');
    await untilRow(page, /@node-1/);
    for (const [keys, output] of EDITS) {
      for (const key of [...keys, 'Enter'])
        await (/^[A-Z]/.test(key) ? page.keyboard.press(key) : page.keyboard.type(key));
      await page
        .locator('.editor-group-container .xterm-rows')
        .filter({ hasText: new RegExp(`(?:${output.replaceAll(' ', '\\s')}\\s*){2}\\w+@node-1`) })
        .waitFor();
    }
  });
  await test.step('a closed terminal returns to its place with its login, variables and output', async () => {
    const frame = await lessonPage(page);
    await typeInTerminal(page, 'word=kept');
    await closeTab(page, 'Kubelab');
    await untilText(frame, 'Your shell is still running');
    await inspect(vscode, 'terminal-closed');
    await press(frame, 'Open the terminal');
    await untilRow(page, /word=kept/);
    await untilTabs(page, ['Lesson', 'Cluster view', 'Kubelab']);
    await untilTerminalHas(page, SIZE);
    await typeInTerminal(page, 'echo $word-on-$(hostname)');
    await untilRow(page, /kept-on-node-1/);
    await inspect(vscode, 'terminal-back');
    if (!asksForTrust) await trustFolder(page);
    await page.locator('.part.statusbar').getByText('Restricted Mode').first().waitFor({ state: 'hidden' });
  });
  await test.step('in a trusted folder, rm -rf * asks first, Cancel keeps the files, and kubelab undo-files restores them', async () => {
    await runCommand(page, 'View: Close All Editors');
    await runCommand(page, 'Kubelab: Open a Terminal');
    await untilTerminal(page, '$');
    const names = (): readonly string[] => readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort();
    const before = names();
    const dialog = page.locator('.monaco-dialog-box');
    await typeInPanel(page, 'rm -rf *\n', 'rm -rf *');
    await dialog.getByText(/^Remove \d+ real files in/).waitFor();
    await shoot('23-files-question');
    await dialog.getByRole('button', { name: 'Cancel' }).click();
    await untilTerminal(page, 'Cancelled.');
    expect(names()).toEqual(before);
    await typeInPanel(page, 'cat pod.yaml > /dev/null && rm -rf ~\n', 'rm -rf ~');
    await dialog.getByRole('button', { name: 'Remove Files' }).click();
    await untilTerminal(page, 'To undo it');
    expect(existsSync(path.join(folder, 'pod.yaml'))).toBe(false);
    await typeInPanel(page, 'kubelab undo-files\n', 'Undid');
    expect(names()).toEqual(before);
    await shoot('24-files-undone');
  });
});

function untilRow(page: Page, hasText: RegExp): Promise<void> {
  return page.locator('.editor-group-container .xterm-rows > div').filter({ hasText }).first().waitFor();
}

async function trustFolder(page: Page): Promise<void> {
  await runCommand(page, 'View: Close All Editors');
  await runCommand(page, 'Manage Workspace Trust');
  await page
    .getByRole('button', { name: /^Trust\b/ })
    .first()
    .click();
}
