// Opens Get Started in the window of `npm start`.
import { needsCourse } from '../activity/activity.ts';
import { existsSync } from 'node:fs';
import type { App } from '../app.ts';
import { vscode } from '../vscode.ts';
import { welcomeMarker } from './registry.ts';

/** Does nothing in any other folder. */
export async function welcome(app: App): Promise<void> {
  const folder = vscode.workspace.workspaceFolders?.[0]?.uri;
  if (
    folder === undefined ||
    !vscode.workspace.isTrusted ||
    !existsSync(vscode.Uri.joinPath(folder, welcomeMarker).fsPath)
  )
    return;
  // VS Code restores the editors of the last visit, and a lesson arranges its own.
  const isEmpty =
    vscode.window.tabGroups.all.every(({ tabs }) => tabs.length === 0) && !needsCourse(app.activities.current);
  void app.ensureCluster();
  if (!isEmpty) return;
  await vscode.commands.executeCommand('kubelab.explorer.focus');
  await vscode.commands.executeCommand('kubelab.getStarted');
}
