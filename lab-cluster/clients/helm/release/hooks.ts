// Runs the hooks of one event: one after the other, each to its end, and deletes them by their policies.
// Models pkg/action/hooks.go.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { accepted } from '../../kubectl/cli/context.ts';
import { fail } from '../../kubectl/cli/errors.ts';
import { Fields } from '../../kubectl/describe/fields.ts';
import { buildObjects, type ReleaseObject } from './objects.ts';
import { prefixed, problemOf, type ReleaseClient } from './release-client.ts';
import type { ActionOptions, Hook, Release } from './release-types.ts';
import { recordRelease } from './storage.ts';
import { waitFor } from './wait.ts';
import { createObjects, deleteObject } from './write-objects.ts';

export interface HookResult {
  readonly problem: string | undefined;
  /** Deletes the hooks by their policies. It has not begun yet. */
  readonly cleanUp: Task<void>;
}

export function* runHooks(client: ReleaseClient, release: Release, event: string, options: ActionOptions): Task<void> {
  if (!options.hasHooks) return;
  const { problem, cleanUp } = yield* startHooks(client, release, hooksOf(release, event), event, options.timeoutMs);
  const later = yield* problemOf(cleanUp);
  if (problem !== undefined || later !== undefined) fail(problem ?? later ?? '');
}

/** In the order in which they run. */
export function hooksOf({ hooks = [] }: Release, event: string): readonly Hook[] {
  return hooks
    .filter(({ events }) => events?.includes(event))
    .sort(
      (left, right) =>
        (left.weight ?? 0) - (right.weight ?? 0) || (left.name < right.name ? -1 : Number(left.name > right.name)),
    );
}

/** Stops at the first hook that fails. */
export function* startHooks(
  client: ReleaseClient,
  release: Release,
  hooks: readonly Hook[],
  event: string,
  timeoutMs: number,
): Task<HookResult> {
  const ended: Hook[] = [];
  function* cleanUp(): Task<void> {
    for (const hook of ended.toReversed()) {
      const policy = hook.last_run?.phase === 'Succeeded' ? 'hook-succeeded' : 'hook-failed';
      if (hook.output_log_policies?.includes(policy)) yield* printLogs(client, hook);
      yield* deleteByPolicy(client, hook, policy, timeoutMs);
    }
  }
  function* run(hook: Hook): Task<void> {
    if (!hook.delete_policies?.length) hook.delete_policies = ['before-hook-creation'];
    yield* deleteByPolicy(client, hook, 'before-hook-creation', timeoutMs);
    const objects = yield* prefixed(
      `unable to build kubernetes object for ${event} hook ${hook.path}`,
      buildObjects(client, hook.manifest),
    );
    const started_at = client.now;
    hook.last_run = { started_at, phase: 'Running' };
    yield* recordRelease(client, release);
    const refused = yield* problemOf(createObjects(client, objects, { isServerSide: release.apply_method === 'ssa' }));
    const problem = refused ?? (yield* problemOf(waitFor(client, objects, 'hook', timeoutMs)));
    hook.last_run = { started_at, completed_at: client.now, phase: problem === undefined ? 'Succeeded' : 'Failed' };
    if (refused !== undefined) fail(`warning: Hook ${event} ${hook.path} failed: ${refused}`);
    ended.push(hook);
    if (problem !== undefined) fail(problem);
    // A later hook may use a kind that this one has defined.
    if (hook.kind === 'CustomResourceDefinition') client.forgetResources();
  }
  for (const hook of hooks) {
    const problem = yield* problemOf(run(hook));
    if (problem !== undefined) return { problem, cleanUp: cleanUp() };
  }
  return { problem: undefined, cleanUp: cleanUp() };
}

function* deleteByPolicy(client: ReleaseClient, hook: Hook, policy: string, timeoutMs: number): Task<void> {
  // The deletion of a definition would delete all objects of its kind.
  if (hook.kind === 'CustomResourceDefinition' || !hook.delete_policies?.includes(policy)) return;
  const objects = yield* objectsOf(client, hook);
  for (const object of objects) yield* deleteObject(client, object);
  yield* waitFor(client, objects, 'gone', timeoutMs);
}

function objectsOf(client: ReleaseClient, { path, manifest }: Hook): Task<readonly ReleaseObject[]> {
  return prefixed(
    `unable to build kubernetes object for deleting hook ${path}`,
    buildObjects(client, manifest, { validates: false }),
  );
}

function* printLogs(client: ReleaseClient, hook: Hook): Task<void> {
  if (hook.kind !== 'Job' && hook.kind !== 'Pod') return;
  const [{ namespace = client.namespace } = {}] = yield* objectsOf(client, hook);
  const query =
    hook.kind === 'Job' ? { labelSelector: `job-name=${hook.name}` } : { fieldSelector: `metadata.name=${hook.name}` };
  const path = `/api/v1/namespaces/${namespace}/pods`;
  for (const pod of (yield* client.request<{ readonly items: readonly KubeObject[] }>({ method: 'GET', path, query }))
    .items) {
    for (const container of new Fields(pod).list('spec.containers')) {
      const log = yield* podLog(client, `${path}/${pod.metadata.name}`, { container: container.text('name') });
      if (log !== '') yield* client.log('INFO', log.replace(/\n$/, ''));
    }
  }
}

export function* podLog(
  client: ReleaseClient,
  podPath: string,
  query: Readonly<Record<string, string>> = {},
): Task<string> {
  return accepted(yield* client.send({ method: 'GET', path: `${podPath}/log`, query })).raw?.text ?? '';
}
