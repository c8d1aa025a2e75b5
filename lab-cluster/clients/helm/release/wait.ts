// Waits until objects are ready or gone.
// Models pkg/kube/statuswait.go.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { fail } from '../../kubectl/cli/errors.ts';
import { valueAt } from '../../kubectl/values.ts';
import { liveObject, type ReleaseObject } from './objects.ts';
import { type Readiness, readinessOf, SCHEDULING_MS, type WaitGoal } from '../../kubectl/kstatus.ts';
import type { ReleaseClient } from './release-client.ts';
import type { ActionOptions } from './release-types.ts';

/** What Helm takes for `--timeout 0`. */
const FALLBACK_TIMEOUT_MS = 30_000;

/** Does nothing without `--wait`. */
export function* waitIfAsked(
  client: ReleaseClient,
  objects: readonly ReleaseObject[],
  options: ActionOptions,
): Task<void> {
  if (options.waits) yield* waitFor(client, objects, options.waitsForJobs ? 'jobs' : 'ready', options.timeoutMs);
}

/** Ends when each object has reached the goal or failed, or at the timeout. Fails unless all have reached the goal. */
export function* waitFor(
  client: ReleaseClient,
  objects: readonly ReleaseObject[],
  goal: WaitGoal | 'gone',
  timeoutMs: number,
): Task<void> {
  const { access } = client;
  // The date does not count, because it stands still in an idle cluster at full speed.
  let leftMs = timeoutMs || FALLBACK_TIMEOUT_MS;
  const wanted = goal === 'gone' ? 'NotFound' : 'Current';
  const isOpen = ({ status }: Readiness): boolean => status !== wanted && (status !== 'Failed' || goal === 'gone');
  function* look(
    object: ReleaseObject,
  ): Task<Readiness & { readonly object: ReleaseObject; readonly live: KubeObject | undefined }> {
    const live = yield* liveObject(client, object);
    return { ...readinessOf(live, goal === 'gone' ? 'ready' : goal, access.dateMs()), object, live };
  }
  const isPaused = ({ resource, manifest }: ReleaseObject): boolean =>
    resource.kind === 'Deployment' && valueAt(manifest, ['spec', 'paused']) === true;
  const watched = goal === 'gone' ? objects : objects.filter((object) => !isPaused(object));
  for (;;) {
    const states = [];
    for (const object of watched) states.push(yield* look(object));
    const open = states.filter(isOpen);
    if (open.length === 0 || leftMs <= 0) {
      const problems = states
        .filter(({ status }) => status !== wanted)
        .map(({ object: { resource, namespace = '', name }, status, message }) => {
          return `resource ${resource.kind}/${namespace}/${name} ${goal === 'gone' ? 'still exists' : 'not ready'}. status: ${status}, message: ${message}`;
        });
      if (problems.length > 0)
        fail([...problems, ...(open.length > 0 ? ['context deadline exceeded'] : [])].join('\n'));
      return;
    }
    let [state] = open;
    // The others are looked at again when this one is decided.
    for (; state !== undefined && isOpen(state) && leftMs > 0; state = yield* look(state.object))
      leftMs -= yield* access.awaitChange(state.object, state.live, Math.min(Math.ceil(leftMs), SCHEDULING_MS));
  }
}
