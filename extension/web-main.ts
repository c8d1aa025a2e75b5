// Entry point of the extension in a browser: in VS Code's web extension host, and in the page.
import { vscode } from './vscode.ts';
import { createApp } from './activation.ts';
import type { App } from './app.ts';
import { prepareHost } from './host/browser-host.ts';
import { withOrderlyState } from './host/orderly-state.ts';
import type { Arrangement } from './lessons/course-loader.ts';
import { Course } from './lessons/course.ts';
import { createStatusBar } from './window/status-bar.ts';

/** It has no `deactivate`, because a closing tab waits for nothing. The worker saves the cluster as it changes. */
export async function activate(
  extension: vscode.ExtensionContext,
  arrangement?: Arrangement,
): Promise<{ readonly app: App }> {
  void vscode.commands.executeCommand('setContext', 'kubelab.inBrowser', true);
  await prepareHost(extension);
  // The page has its own state, without echoes.
  const app = createApp(arrangement === undefined ? withOrderlyState(extension) : extension, () => Course, arrangement);
  extension.subscriptions.push(createStatusBar(app, { isBrief: arrangement !== undefined }));
  return { app };
}
