// Applies a folder with its images, and simulates what it needs. From any file of a chart or an overlay, it applies the
// whole.
import { defineCommand } from '../command.ts';
import { chosenUri, whenSource } from './source-commands.ts';

export const applySource = defineCommand({
  id: 'kubelab.applySource',
  title: 'Apply Folder',
  icon: '$(play)',
  picker: { name: 'files', hint: 'try your repository, helm install, kubectl apply -k' },
  menus: [{ menu: 'explorer/context', when: whenSource.inExplorerNotYaml, group: '7_kubelab@1' }],
  run: (app, uri) =>
    uri === 'workspace' ? app.sources.load().applyWorkspace() : app.sources.load().send('apply', chosenUri(uri)),
});
