// Shows what a change does to a running application. The older version is the last commit, the main branch, a folder or
// files.
import { defineCommand, when } from '../command.ts';
import { whenSource } from '../charts/source-commands.ts';

export const rehearseUpgrade = defineCommand({
  id: 'kubelab.rehearseUpgrade',
  title: 'Rehearse an Upgrade…',
  palette: false,
  picker: { name: 'files', hint: 'see what your change will do' },
  menus: [
    {
      menu: 'explorer/context',
      when: `${when.maybeManifest} || ${whenSource.inExplorerNotYaml}`,
      group: '7_kubelab@9',
    },
  ],
  run: (app, uri, selected) => app.rehearsals().rehearseUpgrade(uri, selected),
});
