// Installs or upgrades the release of a chart, or applies an overlay, from any of its files or from its folder.
import { defineCommand } from './command.ts';
import { chosenUri, whenSource } from './source-commands.ts';

export const applySource = defineCommand({
  id: 'kubelab.applySource',
  title: 'Apply Chart or Overlay',
  icon: '$(play)',
  picker: { name: 'files', hint: 'helm install or upgrade, kubectl apply -k' },
  menus: [
    { menu: 'editor/title/run', when: whenSource.openNotManifest, group: 'kubelab@1' },
    { menu: 'explorer/context', when: whenSource.inExplorerNotYaml, group: '7_kubelab@1' },
    { menu: 'editor/context', when: whenSource.openNotManifest, group: '7_kubelab@1' },
  ],
  run: (app, uri) => app.sources.load().send('apply', chosenUri(uri)),
});
