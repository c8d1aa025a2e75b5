// Starts the page: creates its window, activates the extension in it, and shows the first place.
import type * as api from 'vscode';
import { version } from '../../package.json';
import type { App } from '../app.ts';
import { webWorkerSettings } from '../host/web-worker.ts';
import { activate } from '../web-main.ts';
import { addPageCommands } from './commands/page-commands.ts';
import { loadFileDrop } from './dialogs/load-file-drop.ts';
import type { EarlyPage } from './early/early-page.ts';
import { createArrangement } from './frame/arrangement.ts';
import { Navigation } from './frame/navigation.ts';
import { Places } from './frame/places.ts';
import { addLinks } from './share/page-links.ts';
import { createShell } from './shell.ts';
import { protectProgress } from './storage/lasting-storage.ts';
import { addRescueCommands } from './storage/rescue.ts';
import { install } from './vscode.ts';
import { createWorkbench } from './workbench.ts';

export async function startPage(early: EarlyPage): Promise<void> {
  Object.assign(webWorkerSettings, { start: early.startWorker, keepsClusters: early.storage.isSaved });
  const shell = createShell(early);
  const { workspace, commands } = shell;
  install(createWorkbench(shell));
  for (const [id, handler] of Object.entries(workspace.commands)) commands.register(id, handler);
  const places = new Places(shell, (): App => app);
  const context = { ...workspace.context, subscriptions: [], extension: { packageJSON: { version } } };
  const arrangement = createArrangement(places, (place): void => navigation.showManual(place));
  const { app } = await activate(context as unknown as api.ExtensionContext, arrangement);
  app.rejections.onOutdated((text) => shell.messages.withdraw(text));
  app.terminals.onFirstUse(() => shell.frame.setTerminalEmpty(false));
  app.terminals.askForFile = async (...question) => (await loadFileDrop())(...question);
  const navigation = new Navigation(shell, app, places);
  addPageCommands(shell, app, places);
  commands.register('kubelab.page.showWork', () => navigation.showWork());
  protectProgress(shell, app.course.load());
  addRescueCommands(shell, app.course.load().homework.transfer);
  document.getElementById('loading')?.remove();
  navigation.start(addLinks(shell, app, places, navigation));
  early.handOver(shell.run);
}
