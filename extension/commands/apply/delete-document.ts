// Runs when the user clicks the CodeLens Delete: deletes the objects that the manifest below it describes.
import { deleteText } from './delete-run.ts';
import { defineCommand } from '../command.ts';
import { sourceName } from './file-text.ts';
import { lensText } from '../targets.ts';

export const deleteDocument = defineCommand({
  id: 'kubelab.deleteDocument',
  title: 'Delete',
  palette: false,
  async run(app, target) {
    const found = await lensText(app, target);
    if (found !== undefined)
      await deleteText(app, { text: found.text, source: sourceName(found.document), document: found.document });
  },
});
