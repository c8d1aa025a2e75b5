// Brings a new window to the states from which tests start.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Frame, Page } from 'playwright-core';
import { deploymentText } from '../manifests.ts';
import { clusterView, pastBar, readyPods, returnToLive } from './cluster-page.ts';
import type { VscodeWindow } from './vscode-window.ts';
import { clickLens, codeLens, editorTab, expandRow, openFile, openSideBar, runCommand } from './workbench-actions.ts';

/**
 * Applies the sample first-app.yaml: the Deployment `web` with 3 pods, and its Service. The file is open beside the
 * cluster view, and the side bar has the tree.
 */
export async function runSample(page: Page): Promise<void> {
  await runCommand(page, 'Open a Sample Manifest');
  await clickLens(page, 'Apply File (2 objects)');
  await readyPods(await leaveFirstReplay(page), 'web', 3);
  await openSideBar(page, 'Kubelab');
  await expandRow(page, 'default');
  await editorTab(page, 'first-app.yaml').click();
}

/** Applies web.yaml, which has only the Deployment `web` with 3 pods. The file is open beside the cluster view. */
export async function runWeb(vscode: VscodeWindow): Promise<void> {
  const { page } = vscode;
  await applyNew(vscode, 'web.yaml', deploymentText('web', 3));
  await readyPods(await leaveFirstReplay(page), 'web', 3);
  await editorTab(page, 'web.yaml').click();
}

/** The first Apply of a profile plays as a replay. */
export async function leaveFirstReplay(page: Page): Promise<Frame> {
  const frame = await clusterView(page);
  await pastBar(frame).waitFor();
  await returnToLive(frame);
  return frame;
}

export async function applyNew(vscode: VscodeWindow, file: string, text: string): Promise<void> {
  writeFileSync(path.join(vscode.folder, file), text);
  await openFile(vscode.page, file);
  await codeLens(vscode.page, 'Apply').first().waitFor();
  await runCommand(vscode.page, 'Apply File');
}
