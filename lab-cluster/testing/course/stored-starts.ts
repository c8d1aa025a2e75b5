// The lessons that start from a stored state, and how such a state is made.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { invariant } from '../../base/sim/invariant.ts';
import { lessonAt } from '../../cli/lesson-folder.ts';
import { packState } from '../../cluster/saved/volumes/packed-state.ts';
import { solvedCluster } from '../../features/course/lesson-run.ts';
import { storedKeyOf } from '../../features/course/stored-starts/stored-start.ts';

/** A resumed cluster counts as started when its nodes are ready, and before these lessons it has no pod network. */
export const STORED_STARTS = [
  'lessons/87-build-services',
  'lessons/88-build-load-balancer',
  'lessons/89-build-high-availability',
] as const;

/** Runs the solutions of all lessons before the one in this folder. */
export function recordStart(folder: string): { readonly key: string; readonly state: object } {
  const { continues } = lessonAt(folder);
  invariant(continues !== undefined, () => `${folder} continues no lesson`);
  const cluster = solvedCluster(continues);
  const state = cluster.save(undefined, 'all');
  invariant(state !== undefined, () => `${continues.title} ends without etcd`);
  const { history: _, ...etcd } = state.etcd;
  // A learner's own keys come without bootstrap tokens, so no lesson may rely on one.
  const keys = etcd.keys.filter(
    ({ key, value }) =>
      !key.startsWith('/registry/events/') &&
      !(isPlainObject(value) && value['type'] === 'bootstrap.kubernetes.io/token'),
  );
  return { key: storedKeyOf(continues, cluster.options), state: packState({ ...state, etcd: { ...etcd, keys } }) };
}
