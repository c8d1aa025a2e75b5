// Installs or upgrades the Helm chart that a file belongs to, or applies its Kustomize overlay. From any other file, it
// asks which.
import { defineCommand } from '../command.ts';
import { chosenUri, whenSource } from './source-commands.ts';

export const applyChart = defineCommand({
  id: 'kubelab.applyChart',
  title: 'Apply Helm Chart or Kustomize Overlay',
  icon: '$(play)',
  menus: [
    { menu: 'editor/title/run', when: whenSource.openNotManifest, group: 'kubelab@1' },
    { menu: 'editor/context', when: whenSource.openNotManifest, group: '7_kubelab@1' },
  ],
  run: (app, uri) => app.sources.load().send('apply', chosenUri(uri)),
});
