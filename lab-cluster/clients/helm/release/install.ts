// Makes the first revision of a release.
// Models pkg/action/install.go.
import type { Task } from '../../../base/sim/sim.ts';
import { caught, fail } from '../../kubectl/cli/errors.ts';
import type { Chart } from '../chart/chart.ts';
import type { ChartDocument, ReleaseFacts } from '../render/render-types.ts';
import { runHooks } from './hooks.ts';
import { adoptable, buildObjects, liveObject, type ReleaseObject, withOwner } from './objects.ts';
import { prefixed, problemOf, type ReleaseClient } from './release-client.ts';
import { SYSTEM_LABELS } from './release-secret.ts';
import type { ActionOptions, Release } from './release-types.ts';
import {
  capabilitiesOf,
  type ChartInput,
  checkRendering,
  connect,
  contentOf,
  notesOf,
  renderAlone,
  renderWithCluster,
} from './render-release.ts';
import { markFailed } from './rollback.ts';
import { createRelease, historyOf, nameProblem, recordRelease } from './storage.ts';
import { uninstall } from './uninstall.ts';
import { waitFor, waitIfAsked } from './wait.ts';
import { createObjects, updateObjects, type WriteOptions } from './write-objects.ts';

export interface ChartActionOptions extends ActionOptions {
  readonly dryRun: 'none' | 'client' | 'server';
  readonly labels?: Release['labels'];
  readonly takesOwnership?: boolean;
  readonly rollsBackOnFailure?: boolean;
  readonly validates?: boolean;
}

export interface InstallOptions extends ChartActionOptions {
  readonly createsNamespace?: boolean;
  readonly skipsCrds?: boolean;
  /** The name may be that of a release that has failed or is uninstalled. */
  readonly reusesName?: boolean;
}

const CRD_TIMEOUT_MS = 60_000;

export function* install(
  client: ReleaseClient,
  name: string,
  input: ChartInput,
  options: InstallOptions,
): Task<Release> {
  const { namespace } = client;
  const { dryRun } = options;
  if (dryRun !== 'client') yield* prefixed('cluster reachability check failed', connect(client));
  const history = dryRun === 'none' ? yield* readableHistory(client, name) : [];
  const last = history.at(-1);
  const isFree =
    last === undefined || (options.reusesName && (last.info.status === 'uninstalled' || last.info.status === 'failed'));
  yield* checkName(client, name, isFree ? undefined : 'cannot reuse a name that is still in use');
  const facts = { name, namespace };
  const writing: WriteOptions = {
    isServerSide: options.serverSide !== 'false',
    forcesConflicts: options.forcesConflicts,
  };
  if (dryRun !== 'client' && !options.skipsCrds && hasCrds(input.chart))
    yield* installCrds(client, input, facts, dryRun === 'none' ? writing : undefined);
  const rendering =
    dryRun === 'client'
      ? renderAlone(client, input, { release: facts })
      : yield* renderWithCluster(client, input, facts);
  yield* checkRendering(client, rendering);
  checkLabels(options.labels);
  const { now } = client;
  const description = dryRun === 'none' ? 'Initial install underway' : 'Dry run complete';
  const release: Release = {
    name,
    info: {
      first_deployed: now,
      last_deployed: now,
      description,
      status: 'pending-install',
      notes: notesOf(rendering, input),
    },
    ...contentOf(rendering, input),
    version: (last?.version ?? 0) + 1,
    namespace,
    apply_method: writing.isServerSide ? 'ssa' : 'csa',
    labels: options.labels ?? {},
  };
  if (dryRun === 'client') return release;
  const { objects, existing } = yield* objectsToInstall(client, release, options);
  if (dryRun === 'server') return release;
  client.beginAction('install', name);
  if (options.createsNamespace)
    yield* createMissing(client, yield* buildObjects(client, namespaceManifest(namespace)), writing);
  if (last?.info.status === 'uninstalled') {
    Object.assign(last.info, { status: 'superseded', description: 'superseded by new release' });
    yield* recordRelease(client, last);
  }
  yield* createRelease(client, release);
  const problem = yield* problemOf(deploy(client, release, { objects, existing }, { ...options, ...writing }));
  if (problem !== undefined) yield* failInstall(client, release, problem, options);
  Object.assign(release.info, { status: 'deployed', description: options.description || 'Install complete' });
  yield* recordRelease(client, release);
  return release;
}

/** `taken` says why a valid name is not available. */
export function* checkName(client: ReleaseClient, name: string, taken?: string): Task<void> {
  const invalid = nameProblem(name);
  const error = invalid === undefined ? taken : `release name ${JSON.stringify(name)}: ${invalid}`;
  if (error === undefined) return;
  yield* client.log('ERROR', 'release name check failed', { error });
  fail(`release name check failed: ${error}`);
}

export function checkLabels(labels: Release['labels'] = {}): void {
  if (SYSTEM_LABELS.some((key) => Object.hasOwn(labels, key)))
    fail(`user supplied labels contains system reserved label name. System labels: [${SYSTEM_LABELS.join(' ')}]`);
}

interface ObjectsToInstall {
  readonly objects: readonly ReleaseObject[];
  /** Those that the release adopts. */
  readonly existing: readonly ReleaseObject[];
}

export function* objectsToInstall(
  client: ReleaseClient,
  release: Pick<Release, 'name' | 'namespace' | 'manifest'>,
  options: ChartActionOptions,
): Task<ObjectsToInstall> {
  const built = yield* prefixed(
    'unable to build kubernetes objects from release manifest',
    buildObjects(client, release.manifest, options),
  );
  const objects = built.map((object) => withOwner(object, release));
  return {
    objects,
    existing: yield* prefixed('unable to continue with install', adoptable(client, objects, release, options)),
  };
}

/** Helm goes on if it may not read the history. */
function* readableHistory(client: ReleaseClient, name: string): Task<readonly Release[]> {
  try {
    return yield* historyOf(client, name);
  } catch (thrown) {
    caught(thrown);
    return [];
  }
}

function hasCrds({ files, dependencies }: Chart): boolean {
  return files.some(({ name }) => name.startsWith('crds/')) || dependencies.some(hasCrds);
}

const CRD_CONFLICT_NOTE =
  'kubelab: these CRDs already exist. Helm 3 skips them, but this is Helm 4, which applies them. To replace them, add --force-conflicts.';

/** Without `writing`, it is a dry run. */
function* installCrds(
  client: ReleaseClient,
  input: ChartInput,
  release: ReleaseFacts,
  writing: WriteOptions | undefined,
): Task<void> {
  // Only the values say which subcharts count.
  const { crds } = renderAlone(client, input, { release, capabilities: yield* capabilitiesOf(client) });
  if (crds.length === 0) return;
  if (writing === undefined)
    return yield* client.log(
      'WARN',
      'This chart or one of its subcharts contains CRDs. Rendering may fail or contain inaccuracies.',
    );
  client.beginAction('install', release.name);
  const all: ReleaseObject[] = [];
  const installFile = function* ({ text }: ChartDocument, options: WriteOptions): Task<void> {
    const objects = yield* buildObjects(client, text, { validates: false });
    try {
      yield* createMissing(client, objects, options);
    } catch (thrown) {
      const error = caught(thrown);
      if (error.message.includes('conflict occurred')) error.message += `\n${CRD_CONFLICT_NOTE}`;
      throw error;
    }
    all.push(...objects);
  };
  for (const file of crds)
    yield* prefixed(
      `failed to install CRD ${file.template.replace(/^.*\/(?=crds\/)/, '')}`,
      installFile(file, writing),
    );
  yield* waitFor(client, all, 'ready', CRD_TIMEOUT_MS);
  client.forgetResources();
}

/** Server-side apply also changes the objects that exist. */
function* createMissing(client: ReleaseClient, objects: readonly ReleaseObject[], options: WriteOptions): Task<void> {
  const missing: ReleaseObject[] = [];
  for (const object of objects)
    if (options.isServerSide || (yield* liveObject(client, object)) === undefined) missing.push(object);
  yield* createObjects(client, missing, options);
}

function namespaceManifest(name: string): string {
  return JSON.stringify({ apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels: { name } } });
}

function* deploy(
  client: ReleaseClient,
  release: Release,
  { objects, existing }: ObjectsToInstall,
  options: InstallOptions & WriteOptions,
): Task<void> {
  yield* prefixed('failed pre-install', runHooks(client, release, 'pre-install', options));
  const adopting = { ...options, movesToServerSide: true, mergesCustomKinds: options.takesOwnership };
  if (existing.length === 0) yield* createObjects(client, objects, { isServerSide: options.isServerSide });
  else yield* updateObjects(client, { from: existing, to: objects }, adopting);
  yield* waitIfAsked(client, objects, options);
  yield* prefixed('failed post-install', runHooks(client, release, 'post-install', options));
}

function* failInstall(client: ReleaseClient, release: Release, problem: string, options: InstallOptions): Task<never> {
  const { name } = release;
  yield* markFailed(client, release, `Release "${name}" failed: ${problem}`);
  if (!options.rollsBackOnFailure) fail(problem);
  const { hasHooks, timeoutMs, waits } = options;
  const removal = uninstall(client, name, { hasHooks, timeoutMs, waits });
  yield* prefixed(`an error occurred while uninstalling the release. original install error: ${problem}`, removal);
  return fail(`release ${name} failed, and has been uninstalled due to rollback-on-failure being set: ${problem}`);
}
