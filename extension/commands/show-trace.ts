// Opens the cluster view with the trace of the user's newest request.
import { defineCommand, when } from './command.ts';

export const showTrace = defineCommand({
  id: 'kubelab.showTrace',
  title: 'Show Trace of the Last Request',
  palette: when.running,
  async run(app) {
    if (!(await app.ensureCluster())) return;
    app.clusterView.show();
    await app.clusterView.showNewestEpisode({ isAsked: true });
  },
});
