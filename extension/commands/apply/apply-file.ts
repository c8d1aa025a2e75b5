// Applies a whole file: the one in the active editor, or the one that the user chose in the file explorer. A part of a
// chart or an overlay applies the whole.
import { showInformation } from '../../notifications.ts';
import { applyText } from './apply-run.ts';
import { defineCommand, when } from '../command.ts';
import { fileText } from './file-text.ts';
import { chosenUri } from '../charts/source-commands.ts';

export const applyFile = defineCommand({
  id: 'kubelab.applyFile',
  title: 'Apply File',
  icon: '$(play)',
  menus: [
    // Not in a diff editor, where users could not tell which side is applied.
    {
      menu: 'editor/title/run',
      when: `${when.manifest} && resourceScheme != kubelab-diff`,
      group: 'kubelab@1',
    },
    { menu: 'explorer/context', when: when.maybeManifest, group: '7_kubelab@1' },
    { menu: 'editor/context', when: when.manifest, group: '7_kubelab@1' },
  ],
  async run(app, uri, namespace) {
    const sources = await app.sources.editorFor(chosenUri(uri));
    if (sources !== undefined) return sources.send('apply', chosenUri(uri));
    const file = await fileText(uri);
    if (file === undefined) void showInformation('First open the manifest that you want to apply.');
    else await applyText(app, { ...file, ...(typeof namespace === 'string' && { namespace }) });
  },
});
