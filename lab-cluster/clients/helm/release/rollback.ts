// Makes a new revision from an earlier one.
// Models pkg/action/rollback.go.
import type { Task } from '../../../base/sim/sim.ts';
import { fail } from '../../kubectl/cli/errors.ts';
import { runHooks } from './hooks.ts';
import { buildObjects, type ReleaseObject, withOwner } from './objects.ts';
import { prefixed, problemOf, type ReleaseClient } from './release-client.ts';
import type { ActionOptions, Release } from './release-types.ts';
import {
  createRelease,
  historyOf,
  nameProblem,
  NOT_FOUND,
  pruneHistory,
  recordRelease,
  supersedeDeployed,
  updateRelease,
} from './storage.ts';
import { waitIfAsked } from './wait.ts';
import { deleteObject, updateObjects, type WriteOptions } from './write-objects.ts';

/** Revision 0 is the one before the newest. */
export function* rollBack(
  client: ReleaseClient,
  name: string,
  revision: number,
  options: ActionOptions & { readonly isDryRun?: boolean },
): Task<void> {
  if (nameProblem(name) !== undefined) fail(`prepareRollback: Release name is invalid: ${name}`);
  if (revision < 0) fail('invalid release revision');
  const history = yield* historyOf(client, name);
  const current = history.at(-1) ?? fail(NOT_FOUND);
  const wanted = revision || current.version - 1;
  const earlier = history.find(({ version }) => version === wanted) ?? fail(`release has no ${wanted} version`);
  const { first_deployed } = current.info;
  const release: Release = {
    ...earlier,
    info: {
      first_deployed,
      last_deployed: client.now,
      description: `Rollback to ${wanted}`,
      status: 'pending-rollback',
      notes: earlier.info.notes,
    },
    hooks: earlier.hooks?.map((hook) => ({ ...hook })),
    version: current.version + 1,
    apply_method: applyMethodOf(options, earlier),
  };
  if (options.isDryRun) return;
  client.beginAction('rollback', name);
  const kept = yield* pruneHistory(client, history, options.maxHistory);
  yield* createRelease(client, release);
  yield* change(client, current, release, options);
  yield* supersedeDeployed(client, kept);
  release.info.status = 'deployed';
  yield* updateRelease(client, release);
}

function* change(client: ReleaseClient, current: Release, release: Release, options: ActionOptions): Task<void> {
  const build = (which: string, { manifest }: Release): Task<readonly ReleaseObject[]> =>
    prefixed(
      `unable to build kubernetes objects from ${which} release manifest`,
      buildObjects(client, manifest, { validates: false }),
    );
  const from = yield* build('current', current);
  const to = (yield* build('new', release)).map((object) => withOwner(object, release));
  yield* runHooks(client, release, 'pre-rollback', options);
  const created: ReleaseObject[] = [];
  const refused = yield* problemOf(
    updateObjects(client, { from, to, created }, writeOptionsOf(options, current, release)),
  );
  if (refused !== undefined) {
    current.info.status = 'superseded';
    yield* recordRelease(client, current);
    yield* markFailed(client, release, `Rollback "${release.name}" failed: ${refused}`);
    yield* client.log('WARN', release.info.description ?? '');
    for (const object of options.cleansUp ? created : []) yield* deleteObject(client, object);
    fail(refused);
  }
  const unready = yield* problemOf(waitIfAsked(client, to, options));
  if (unready !== undefined) {
    yield* markFailed(client, release, `Release "${release.name}" failed: ${unready}`);
    fail(`release ${release.name} failed: ${unready}`);
  }
  yield* runHooks(client, release, 'post-rollback', options);
}

export function* markFailed(client: ReleaseClient, release: Release, description: string): Task<void> {
  release.info.status = 'failed';
  release.info.description = description;
  yield* recordRelease(client, release);
}

export function applyMethodOf({ serverSide = 'auto' }: ActionOptions, earlier: Release): 'ssa' | 'csa' {
  if (serverSide === 'auto') return earlier.apply_method === 'ssa' ? 'ssa' : 'csa';
  if (serverSide !== 'true' && serverSide !== 'false')
    fail(`invalid/unknown release server-side apply method: ${serverSide}`);
  return serverSide === 'true' ? 'ssa' : 'csa';
}

export function writeOptionsOf(
  { forcesConflicts, replaces }: ActionOptions,
  current: Release,
  next: Release,
): WriteOptions {
  return {
    isServerSide: next.apply_method === 'ssa',
    movesToServerSide: current.apply_method !== 'ssa',
    forcesConflicts,
    replaces,
  };
}
