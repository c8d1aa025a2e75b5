// Gives the cluster new keys for its tokens and certificates.
import { loadTime } from '../time/load-time.ts';
import { defineCommand, when } from './command.ts';

export const replaceKeys = defineCommand({
  id: 'kubelab.replaceKeys',
  title: 'Replace the Keys of the Cluster',
  palette: when.running,
  run: async (app) => (await loadTime()).replaceKeys(app),
});
