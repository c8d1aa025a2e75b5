// Opens the sample chart or the sample overlay. Their files refer to each other, so the user gets a copy on the disk.
import { vscode } from '../../vscode.ts';
import { host } from '#host';
import { globalStorage, shippedPath } from '../../host/places.ts';
import type { App } from '../../app.ts';
import { defineCommand } from '../command.ts';

export const openSampleChart = defineCommand({
  id: 'kubelab.openSampleChart',
  title: 'Open a Sample Chart',
  palette: false,
  picker: { name: 'samples', hint: 'Helm' },
  run: (app) => openCopy(app, 'charts/greeter', 'values.yaml'),
});

export const openSampleOverlay = defineCommand({
  id: 'kubelab.openSampleOverlay',
  title: 'Open a Sample Overlay',
  palette: false,
  picker: { name: 'samples', hint: 'Kustomize' },
  run: (app) => openCopy(app, 'overlays', 'prod/kustomization.yaml'),
});

/** The user's changes to an earlier copy stay. */
async function openCopy({ extension, columns }: App, folder: string, file: string): Promise<void> {
  const copy = host.path.join(globalStorage(extension), 'samples', folder);
  await copyMissing(shippedPath(extension, `walkthroughs/samples/${folder}`), copy);
  await vscode.window.showTextDocument(host.uriOf(host.path.join(copy, file)), {
    viewColumn: await columns.forFiles(),
    preview: false,
  });
}

async function copyMissing(from: string, to: string): Promise<void> {
  const { files } = host;
  for (const { name, type } of await files.list(from)) {
    const [source, copy] = [host.path.join(from, name), host.path.join(to, name)];
    if (type === 'folder') await copyMissing(source, copy);
    else if (!(await files.exists(copy))) await files.writeText(copy, await files.readText(source));
  }
}
