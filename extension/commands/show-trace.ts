// Replays the user's newest request in the cluster view, step by step.
import { defineCommand, when } from './command.ts';

export const showTrace = defineCommand({
  id: 'kubelab.showTrace',
  title: 'Replay the Last Action',
  palette: when.running,
  keywords: 'Step by Step, Sequence Diagram',
  async run(app) {
    if (!(await app.ensureCluster())) return;
    app.clusterView.show();
    await app.clusterView.showNewestEpisode({ isAsked: true });
  },
});
