// Finds Home in VS Code, starts the first lesson from it, and checks it with axe.
import type { Frame, Page } from 'playwright-core';
import { axeFindings, lessonPage, untilText } from './lesson.ts';
import { takeScreenshots, type VscodeWindow } from './vscode-window.ts';
import { webview } from './workbench-actions.ts';

export function homePage(page: Page): Promise<Frame> {
  return webview(page, 'nav a[href$="#/teach"]');
}

/** Home must be open. Returns the lesson's page. */
export async function startFirstLesson(page: Page): Promise<Frame> {
  await (await homePage(page)).locator('a[href$="#/lesson/what-a-cluster-is"]').first().click();
  const frame = await lessonPage(page);
  await untilText(frame, 'Task 1 of');
  return frame;
}

export function inspectHome(vscode: VscodeWindow, name: string): Promise<void> {
  return takeScreenshots(vscode, `home-${name}`, async () => {
    const findings = await axeFindings(await homePage(vscode.page));
    if (findings.length > 0) throw new Error(`${name}:\n${findings.join('\n')}`);
  });
}
