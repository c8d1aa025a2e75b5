// Applies the first sample without opening it, so that the walkthrough stays on screen.
import { applyText } from './apply-run.ts';
import { defineCommand } from './command.ts';
import { firstSample, sampleText } from './open-sample.ts';

export const applySample = defineCommand({
  id: 'kubelab.applySample',
  title: 'Apply the Sample',
  palette: false,
  async run(app) {
    await applyText(app, { text: await sampleText(app, firstSample), source: firstSample });
    app.clusterView.show(true);
  },
});
