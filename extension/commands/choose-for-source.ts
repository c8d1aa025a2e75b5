// Chooses the values files or the release of a chart, or the overlay that a base is applied with.
import { defineCommand } from './command.ts';
import { chosenUri, whenSource } from './source-commands.ts';

export const chooseForSource = defineCommand({
  id: 'kubelab.chooseForSource',
  title: 'Choose Values or Overlay',
  palette: whenSource.palette,
  run: (app, uri, topic) => app.sources.load().choose(chosenUri(uri), topic),
});
