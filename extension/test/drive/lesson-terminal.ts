// Starts a lesson in an untrusted folder, trusts the folder, and uses the keys and the tab of the lesson's terminal.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import {
  inspect,
  lessonPage,
  press,
  startLesson,
  typeInTerminal,
  untilTabs,
  untilTerminalHas,
  untilText,
} from './lesson.ts';
import type { Step, VscodeRelease } from './step.ts';
import { closeTab, runCommand } from './workbench-actions.ts';

const SIZE = { rows: 14, widthPx: 550 };

/** Keys, and what the command then prints. A text that begins with a capital letter names a key. */
const EDITS: readonly (readonly [readonly string[], string])[] = [
  [['echo one wrong', 'Control+w', 'two'], 'one two'],
  [['Control+p', 'Alt+ArrowLeft', 'Control+f', 'Control+k', 'Control+y', 'Control+y'], 'one twowo'],
  [['echo ', 'Alt+.', '-x', 'Alt+Backspace', 'y', 'Alt+b', 'Alt+b', 'Alt+f', 'z'], 'twowoz-y'],
  [['Control+r', 'one', 'Control+e', ' three'], 'one twowo three'],
];

export function lessonTerminal({ asksForTrust }: VscodeRelease): readonly Step[] {
  return [
    {
      name: 'a lesson explains the question about trust before VS Code asks it, and its terminal has 14 rows at 1366 × 768',
      async act(context) {
        const { page } = context;
        const dialog = page.locator('.monaco-dialog-box');
        await page.setViewportSize({ width: 1366, height: 768 });
        await startLesson(page, 'lessons', 1);
        const frame = await lessonPage(page);
        if (asksForTrust) {
          await untilText(frame, 'VS Code will ask whether you trust this folder');
          assert.equal(await dialog.count(), 0);
          await inspect(context, 'terminal-trust');
          await press(frame, 'Open the terminal');
          await dialog.getByRole('button', { name: /^Trust/ }).click();
        }
        await untilRow(page, /\$\s*$/);
        await untilTerminalHas(page, SIZE);
        await frame.locator('.terminal-note').waitFor({ state: 'hidden' });
      },
    },
    {
      name: 'Ctrl+W, E, P, F, K, R, Y, Alt+. and the word keys reach the shell',
      async act({ page }) {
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
      },
    },
    {
      name: 'a closed terminal returns to its place with its login, variables and output',
      async act(context) {
        const { page } = context;
        const frame = await lessonPage(page);
        await typeInTerminal(page, 'word=kept');
        await closeTab(page, 'Kubelab');
        await untilText(frame, 'Your shell is still running');
        await inspect(context, 'terminal-closed');
        await press(frame, 'Open the terminal');
        await untilRow(page, /word=kept/);
        await untilTabs(page, ['Lesson', 'Cluster view', 'Kubelab']);
        await untilTerminalHas(page, SIZE);
        await typeInTerminal(page, 'echo $word-on-$(hostname)');
        await untilRow(page, /kept-on-node-1/);
        await inspect(context, 'terminal-back');
        if (!asksForTrust) await trustFolder(page);
        await page.locator('.part.statusbar').getByText('Restricted Mode').first().waitFor({ state: 'hidden' });
      },
    },
  ];
}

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
