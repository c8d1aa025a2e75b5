// Starts the page: creates its window, activates the extension in it, and shows the first place.
import type * as api from 'vscode';
import { version } from '../../package.json';
import type { App } from '../app.ts';
import { activate } from '../web-main.ts';
import { addPageCommands } from './commands/page-commands.ts';
import { createArrangement } from './frame/arrangement.ts';
import { Places } from './frame/places.ts';
import { addLinks } from './share/page-links.ts';
import { createShell, type PageOptions } from './shell.ts';
import { install } from './vscode.ts';
import { createWorkbench } from './workbench.ts';

export async function startPage(options: PageOptions): Promise<void> {
  const shell = await createShell(options);
  const { workspace, commands, report } = shell;
  install(createWorkbench(shell));
  for (const [id, handler] of Object.entries(workspace.commands)) commands.register(id, handler);
  const places = new Places(shell, (): App => app);
  const context = { ...workspace.context, subscriptions: [], extension: { packageJSON: { version } } };
  const { app } = await activate(context as unknown as api.ExtensionContext, createArrangement(places));
  addPageCommands(shell, app, places);
  const showFirst = addLinks(shell, app, places);
  addEventListener('hashchange', () => void places.followAddress().catch(report));
  document.getElementById('loading')?.remove();
  // On a slow network the cluster view is there long before the worker, and would offer to start a second cluster.
  const unveil = shell.frame.veilPicture();
  const states = app.lab.onState((state) => state !== null && unveil());
  await showFirst().catch(report);
  states.dispose();
  unveil();
}
