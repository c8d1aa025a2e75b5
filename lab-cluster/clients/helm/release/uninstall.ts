// Deletes the objects of a release, and its history.
// Models pkg/action/uninstall.go.
import type { Task } from '../../../base/sim/sim.ts';
import { fail } from '../../kubectl/cli/errors.ts';
import { runHooks } from './hooks.ts';
import { buildObjects, isKept, type ReleaseObject } from './objects.ts';
import { prefixed, problemOf, type ReleaseClient } from './release-client.ts';
import type { ActionOptions, Release } from './release-types.ts';
import { deleteRelease, historyOf, nameProblem, NOT_FOUND, recordRelease, supersedeDeployed } from './storage.ts';
import { waitFor } from './wait.ts';
import { deleteObject } from './write-objects.ts';

export interface UninstallOptions extends ActionOptions {
  readonly keepsHistory?: boolean;
  readonly ignoresNotFound?: boolean;
  readonly propagationPolicy?: string;
}

/** Other kinds come last. So a custom resource may outlive its operator, as with the real helm. */
const ORDER =
  `ValidatingWebhookConfiguration MutatingWebhookConfiguration APIService Ingress IngressClass Service CronJob Job StatefulSet
HorizontalPodAutoscaler Deployment ReplicaSet ReplicationController Pod DaemonSet RoleBinding Role ClusterRoleBinding ClusterRole
CustomResourceDefinition PersistentVolumeClaim PersistentVolume StorageClass ConfigMap Secret ServiceAccount PodDisruptionBudget LimitRange
ResourceQuota NetworkPolicy Namespace PriorityClass`.split(/\s/);

/** Returns what helm prints. */
export function* uninstall(client: ReleaseClient, name: string, options: UninstallOptions): Task<string> {
  if (nameProblem(name) !== undefined) fail(`uninstall: Release name is invalid: ${name}`);
  const history = yield* prefixed(`uninstall: Release not loaded: ${name}`, historyOf(client, name));
  const release = history.at(-1);
  const done = `release "${name}" uninstalled\n`;
  if (release === undefined)
    return options.ignoresNotFound ? done : fail(`uninstall: Release not loaded: ${name}: ${NOT_FOUND}`);
  client.beginAction('uninstall', name);
  if (release.info.status === 'uninstalled') {
    if (options.keepsHistory) fail(`the release named "${name}" is already deleted`);
    yield* purge(client, history);
    return done;
  }
  Object.assign(release.info, {
    status: 'uninstalling',
    deleted: client.now,
    description: 'Deletion in progress (or silently failed)',
  });
  yield* runHooks(client, release, 'pre-delete', options);
  yield* recordRelease(client, release);
  const { deleted, kept } = yield* deleteObjects(client, release, options);
  const problems = [
    options.waits ? yield* problemOf(waitFor(client, deleted, 'gone', options.timeoutMs)) : undefined,
    yield* problemOf(runHooks(client, release, 'post-delete', options)),
  ].filter((problem) => problem !== undefined);
  Object.assign(release.info, { status: 'uninstalled', description: options.description || 'Uninstallation complete' });
  if (options.keepsHistory) {
    yield* recordRelease(client, release);
    yield* supersedeDeployed(client, history);
  } else yield* purge(client, history);
  if (problems.length > 0) fail(`uninstallation completed with ${problems.length} error(s): ${problems.join('; ')}`);
  const lines = kept.map((object) => `[${object.resource.kind}] ${object.name}\n`).join('');
  return lines === '' ? done : `These resources were kept due to the resource policy:\n${lines}\n${done}`;
}

function* deleteObjects(
  client: ReleaseClient,
  { name, manifest }: Release,
  { propagationPolicy }: UninstallOptions,
): Task<Record<'deleted' | 'kept', readonly ReleaseObject[]>> {
  const rank = ({ resource }: ReleaseObject): number =>
    ORDER.includes(resource.kind) ? ORDER.indexOf(resource.kind) : ORDER.length;
  const objects = yield* prefixed(
    `failed to delete release: ${name}`,
    buildObjects(client, manifest, { validates: false }),
  );
  const sorted = objects.toSorted((left, right) => rank(left) - rank(right));
  const deleted = sorted.filter((object) => !isKept(object.manifest));
  let hasFailed = false;
  for (const object of deleted)
    hasFailed = (yield* problemOf(deleteObject(client, object, propagationPolicy))) !== undefined || hasFailed;
  if (hasFailed) fail(`failed to delete release: ${name}`);
  return { deleted, kept: sorted.filter((object) => isKept(object.manifest)) };
}

function* purge(client: ReleaseClient, history: readonly Release[]): Task<void> {
  for (const release of history)
    yield* prefixed('uninstall: Failed to purge the release', deleteRelease(client, release));
}
