// Replays the user's newest request in the cluster view, step by step. With the name of a file, its newest request.
import { defineCommand } from '../command.ts';

export const showTrace = defineCommand({
  id: 'kubelab.showTrace',
  title: 'Replay the Last Action',
  needsCluster: true,
  keywords: 'Step by Step, Sequence Diagram',
  async run(app, file) {
    if (!(await app.ensureCluster())) return;
    app.clusterView.show();
    await app.clusterView.replayNewestAction(typeof file === 'string' ? file : '');
  },
});
