// Opens the sample chart or the sample overlay. Their files refer to each other, so the user gets a copy on the disk.
import { cpSync } from 'node:fs';
import { vscode } from '../vscode.ts';
import type { App } from '../app.ts';
import { defineCommand } from './command.ts';

export const openSampleChart = defineCommand({
  id: 'kubelab.openSampleChart',
  title: 'Open a Sample Chart',
  run: (app) => openCopy(app, 'charts/greeter', 'values.yaml'),
});

export const openSampleOverlay = defineCommand({
  id: 'kubelab.openSampleOverlay',
  title: 'Open a Sample Overlay',
  run: (app) => openCopy(app, 'overlays', 'prod/kustomization.yaml'),
});

/** The user's changes to an earlier copy stay. */
async function openCopy({ extension, columns }: App, folder: string, file: string): Promise<void> {
  const copy = vscode.Uri.joinPath(vscode.Uri.file(extension.globalStorageUri.fsPath), 'samples', folder);
  cpSync(vscode.Uri.joinPath(extension.extensionUri, 'walkthroughs', 'samples', folder).fsPath, copy.fsPath, {
    recursive: true,
    force: false,
  });
  await vscode.window.showTextDocument(vscode.Uri.joinPath(copy, file), { viewColumn: await columns.forFiles(), preview: false });
}
