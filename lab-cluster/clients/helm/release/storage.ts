// Reads and writes the revisions of releases, one Secret each.
// Models pkg/storage.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { fail } from '../../kubectl/cli/errors.ts';
import { prefixed, problemOf, type ReleaseClient } from './release-client.ts';
import { releaseOf, secretName, secretOf, userLabels } from './release-secret.ts';
import type { Release } from './release-types.ts';

export const EXISTS = 'release: already exists';
export const NOT_FOUND = 'release: not found';

const NAME_PATTERN = '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$';
const MAX_NAME_LENGTH = 53;
const headers = { 'content-type': 'application/json' };

export function nameProblem(name: string): string | undefined {
  if (name === '') return 'no name provided';
  if (name.length <= MAX_NAME_LENGTH && new RegExp(NAME_PATTERN).test(name)) return undefined;
  return `invalid release name, must match regex ${NAME_PATTERN} and the length must not be longer than ${MAX_NAME_LENGTH}`;
}

/** Without a namespace, the Secrets of the whole cluster. */
function secretsPath(namespace: string | undefined): string {
  return `/api/v1/${namespace === undefined ? '' : `namespaces/${namespace}/`}secrets`;
}

/** The oldest revision comes first. */
export function releasesIn(list: unknown): readonly Release[] {
  const { items = [] } = list as { readonly items?: readonly KubeObject[] };
  return items.flatMap((secret) => releaseOf(secret) ?? []).sort((left, right) => left.version - right.version);
}

/** The newest revision of each release. */
export function newestOf(releases: readonly Release[]): readonly Release[] {
  return [...new Map(releases.map((release) => [`${release.namespace}/${release.name}`, release])).values()];
}

export function* allReleases(client: ReleaseClient, namespace: string | undefined): Task<readonly Release[]> {
  const request = client.request({
    method: 'GET',
    path: secretsPath(namespace),
    query: { labelSelector: 'owner=helm' },
  });
  return releasesIn(yield* prefixed('list: failed to list', request));
}

/** The oldest revision comes first. */
export function* historyOf(client: ReleaseClient, name: string): Task<readonly Release[]> {
  const query = { labelSelector: `name=${name},owner=helm` };
  const request = client.request({ method: 'GET', path: secretsPath(client.namespace), query });
  return releasesIn(yield* prefixed('query: failed to query with labels', request));
}

/** False for a release that has only a history. */
export function* isInstalled(client: ReleaseClient, name: string): Task<boolean> {
  return ((yield* historyOf(client, name)).at(-1)?.info.status ?? 'uninstalled') !== 'uninstalled';
}

/** Revision 0 is the newest. */
export function* readRelease(client: ReleaseClient, name: string, revision = 0): Task<Release> {
  if (nameProblem(name) !== undefined) fail(`releaseContent: Release name is invalid: ${name}`);
  if (revision <= 0) return (yield* historyOf(client, name)).at(-1) ?? fail(NOT_FOUND);
  const secret = yield* prefixed('get: failed to get', client.find(pathOf(client, { name, version: revision })));
  const release = (secret && releaseOf(secret)) ?? fail(NOT_FOUND);
  return { ...release, labels: userLabels(release.labels) };
}

export function* createRelease(client: ReleaseClient, release: Release): Task<void> {
  const body = secretOf(release, { createdAt: secondsOf(client) });
  const problem = yield* problemOf(
    client.request({ method: 'POST', path: secretsPath(client.namespace), headers, body }),
  );
  if (problem !== undefined)
    fail(problem.endsWith(' already exists') ? EXISTS : `create: failed to create: ${problem}`);
}

export function* updateRelease(client: ReleaseClient, release: Release): Task<void> {
  const body = secretOf(release, { modifiedAt: secondsOf(client) });
  yield* prefixed(
    'update: failed to update',
    client.request({ method: 'PUT', path: pathOf(client, release), headers, body }),
  );
}

/** Like `updateRelease`, but a failure is only logged, because the action has a result of its own to report. */
export function* recordRelease(client: ReleaseClient, release: Release): Task<void> {
  const error = yield* problemOf(updateRelease(client, release));
  if (error !== undefined)
    yield* client.log('WARN', 'failed to update release', {
      name: release.name,
      revision: String(release.version),
      error,
    });
}

export function* deleteRelease(client: ReleaseClient, release: Release): Task<void> {
  yield* client.request({ method: 'DELETE', path: pathOf(client, release) });
}

/** Makes room for one more revision, and returns those that remain. The deployed revision always stays. */
export function* pruneHistory(
  client: ReleaseClient,
  history: readonly Release[],
  maxHistory = 0,
): Task<readonly Release[]> {
  const deployed = history.findLast(({ info }) => info.status === 'deployed');
  const surplus = maxHistory <= 0 ? 0 : Math.max(0, history.length - (maxHistory - 1));
  const oldest = new Set(history.filter((one) => one !== deployed).slice(0, surplus));
  for (const release of oldest) yield* deleteRelease(client, release);
  return history.filter((release) => !oldest.has(release));
}

/** Only one revision may be deployed. */
export function* supersedeDeployed(client: ReleaseClient, history: readonly Release[]): Task<void> {
  for (const release of history.filter(({ info }) => info.status === 'deployed')) {
    release.info.status = 'superseded';
    yield* recordRelease(client, release);
  }
}

function pathOf({ namespace }: ReleaseClient, { name, version }: Pick<Release, 'name' | 'version'>): string {
  return `${secretsPath(namespace)}/${secretName(name, version)}`;
}

function secondsOf({ access }: ReleaseClient): string {
  return String(Math.floor(access.dateMs() / 1000));
}
