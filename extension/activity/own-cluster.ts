// The ways back to the user's own cluster, and where Stop Cluster and Reset Cluster lead.
import type { ClusterKeeper } from '../lab/cluster-keeper.ts';
import { type Activity, isOwn, NO_CLUSTER } from './activity.ts';
import type { Destination } from './destination.ts';

/** Brings back the user's layout, and their cluster if they have one. */
export async function toOwn(keeper: ClusterKeeper, from: Activity): Promise<Destination> {
  const hasCluster = await keeper.hasOwnCluster();
  if (isOwn(from) && (from.hasCluster || !hasCluster)) return { to: from, mode: 'resume', keepsCluster: true };
  return { to: { kind: from.kind === 'tour' ? 'tour' : 'own', hasCluster }, mode: 'resume' };
}

/** The tour and a recording go on, and start their cluster again when they need it. */
export function toStopped(from: Activity): Destination {
  if (from.kind === 'recording') return { to: from, mode: 'stop' };
  return { to: isOwn(from) ? { ...from, hasCluster: false } : NO_CLUSTER, mode: 'stop' };
}

/** An empty cluster takes the place of the running one. In a lesson, it must not replace the user's own. */
export function toEmpty(from: Activity): Destination {
  switch (from.kind) {
    case 'own':
    case 'tour':
      return { to: { ...from, hasCluster: true }, mode: 'reset' };
    case 'lesson':
    case 'exam':
      return { to: { kind: 'scratch', shelf: 'lesson-cluster' }, mode: 'reset' };
    case 'example':
      return { to: { kind: 'scratch', shelf: 'example-cluster' }, mode: 'reset' };
    default:
      return { to: from, mode: 'reset' };
  }
}
