// What the short and the long tests of VS Code for the web have in common.
import type { Page } from '@playwright/test';
import { clusterPage } from '../drive/cluster-page.ts';
import { lessonPage, typeInTerminal, untilText } from '../drive/lesson.ts';
import type { VscodeWindow } from '../drive/vscode-window.ts';
import { clickLens, codeLens, openSideBar, reload, runCommand, treeRow, typeOver } from '../drive/workbench-actions.ts';

/** Needs a lesson that has just been passed. */
export async function reloadPassedLesson(vscode: VscodeWindow, passedLessons: number): Promise<void> {
  const { page } = vscode;
  await typeInTerminal(page, 'echo file > note.txt; kubectl create configmap kept --from-literal=in=cluster');
  await untilTerminalShows(page, 'configmap/kept created');
  await reload(page);
  await untilText(await lessonPage(page), 'Lesson passed');
  await untilTerminalShows(page, '$');
  await typeInTerminal(page, 'echo "$(cat note.txt) and $(kubectl get configmap kept -o jsonpath={.data.in})"');
  await untilTerminalShows(page, 'file and cluster');
  await (await clusterPage(page)).locator('.time-bar').waitFor();
  await vscode.shoot('web-reloaded');
  await openSideBar(page, 'Lessons');
  await page
    .locator('.part.sidebar')
    .getByText(new RegExp(`^${passedLessons} of \\d+ lessons`))
    .waitFor();
}

/** Writes till.yaml in the terminal, breaks and repairs it in the editor, and applies it. */
export async function applyVirtualFile(vscode: VscodeWindow): Promise<void> {
  const { page } = vscode;
  await runCommand(page, 'Kubelab: Open a Terminal');
  await enterInPanel(page, 'kubectl create deployment till --image=nginx:1.27 --dry-run=client -o yaml > till.yaml');
  await openInExplorer(page, 'till.yaml');
  await typeOver(page, 'replicas', 'replicas: many');
  await page.locator('.squiggly-error').first().waitFor();
  await typeOver(page, 'replicas', 'replicas: 2');
  await page.keyboard.press('Control+s');
  await clickLens(page, 'Apply');
  await codeLens(page, '2/2 ready').first().waitFor();
  await vscode.shoot('web-workspace');
}

async function openInExplorer(page: Page, name: string): Promise<void> {
  await runCommand(page, 'View: Show Explorer');
  await treeRow(page, name).dblclick();
}

export async function enterInPanel(page: Page, line: string): Promise<void> {
  await page.locator('.part.panel .xterm-rows').filter({ hasText: '$' }).waitFor();
  await page.locator('.part.panel .xterm').click();
  await page.keyboard.type(`${line}\n`);
}

function untilTerminalShows(page: Page, text: string): Promise<void> {
  return page.locator('.editor-group-container .xterm-rows').filter({ hasText: text }).waitFor();
}
