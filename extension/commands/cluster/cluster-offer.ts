// Offers to start a cluster for a command that needs one.
import { isStopped } from '../../activity/activity.ts';
import type { App } from '../../app.ts';

/**
 * Returns true if a cluster runs, or if the user has chosen to start one. A cluster that is on its way needs no
 * question.
 */
export async function offerCluster(app: App, title: string): Promise<boolean> {
  if (app.lab.state !== null) return true;
  const question = {
    message: 'No cluster is running. Start one?',
    detail: `“${title}” needs a cluster.`,
    action: 'Start Cluster',
  };
  return (!isStopped(app.activities.current) || (await app.confirm(question))) && app.ensureCluster();
}
