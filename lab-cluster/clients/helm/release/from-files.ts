// Installs, compares and uninstalls releases for the editor and `kubelab run`, which have promises and no process.
import { invariant } from '../../../base/sim/invariant.ts';
import { createRng } from '../../../base/sim/rng.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { caught, fail } from '../../kubectl/cli/errors.ts';
import type { SourceFiles } from '../../rendering/rendering.ts';
import { utf8OnlyText } from '../../rendering/utf8-only.ts';
import { loadRequested } from '../chart/prepare-chart.ts';
import { readUserValues } from '../values/user-values.ts';
import { ValuesError } from '../values/values-file.ts';
import { install, type InstallOptions, objectsToInstall } from './install.ts';
import { prefixed, ReleaseClient } from './release-client.ts';
import type {
  BlockingReleaseApi,
  ChartRequest,
  ReleaseApi,
  ReleaseName,
  ReleaseResult,
  ReleaseSummary,
} from './release-requests.ts';
import { releaseText } from './release-text.ts';
import { DEFAULT_MAX_HISTORY, DEFAULT_TIMEOUT_MS, type Release } from './release-types.ts';
import type { ChartInput } from './render-release.ts';
import { writeOptionsOf } from './rollback.ts';
import { isInstalled, newestOf, releasesIn } from './storage.ts';
import { uninstall } from './uninstall.ts';
import { planUpgrade, upgrade, type UpgradeOptions } from './upgrade.ts';
import { outcomeOf, updateObjects } from './write-objects.ts';

const POLL_MS = 100;

const options: InstallOptions & UpgradeOptions = {
  dryRun: 'none',
  hasHooks: true,
  waits: false,
  timeoutMs: DEFAULT_TIMEOUT_MS,
  oldValues: 'reset',
};

/** `helm upgrade --install --reset-values --create-namespace`. */
export function installOrUpgrade(
  api: ReleaseApi | BlockingReleaseApi,
  files: SourceFiles,
  request: ChartRequest,
): Promise<ReleaseResult> {
  const { name, namespace, forcesConflicts } = request;
  return perform(api, request, function* (client, print) {
    const input = inputOf(api, files, request);
    if (yield* isInstalled(client, name)) {
      const release = yield* prefixed(
        'UPGRADE FAILED',
        upgrade(client, name, input, { ...options, forcesConflicts, maxHistory: DEFAULT_MAX_HISTORY }),
      );
      print(`Release "${name}" has been upgraded. Happy Helming!\n${releaseText(release)}`);
      return release;
    }
    print(`Release "${name}" does not exist. Installing it now.`);
    const createsNamespace = (yield* client.find(`/api/v1/namespaces/${namespace}`)) === undefined;
    const release = yield* install(client, name, input, {
      ...options,
      forcesConflicts,
      createsNamespace,
      reusesName: true,
    });
    print(releaseText(release));
    return release;
  });
}

/**
 * The outcomes say what `installOrUpgrade` would do to each object, apart from hooks. The server computes them, and
 * stores nothing.
 */
export async function diffRelease(api: ReleaseApi, files: SourceFiles, request: ChartRequest): Promise<ReleaseResult> {
  const { name, namespace } = request;
  // The caller also needs it if the server rejects an object.
  let manifest: string | undefined;
  const result = await perform(api, request, function* (client) {
    const input = inputOf(api, files, request);
    const dry = { ...options, dryRun: 'server' } as const;
    if (yield* isInstalled(client, name)) {
      const { current, release, from, to } = yield* planUpgrade(client, name, input, dry);
      ({ manifest } = release);
      yield* updateObjects(client, { from, to }, { ...writeOptionsOf(options, current, release), isDryRun: true });
      return release;
    }
    const release = yield* install(client, name, input, dry);
    ({ manifest } = release);
    const { objects, existing } = yield* objectsToInstall(client, release, dry);
    // The server would refuse objects in a namespace that the installation has not created yet.
    const hasNamespace = (yield* client.find(`/api/v1/namespaces/${namespace}`)) !== undefined;
    const unchecked = new Set(hasNamespace ? [] : objects.filter((object) => object.namespace === namespace));
    for (const object of unchecked)
      client.outcomes.push({ ...outcomeOf(object, 'created'), after: object.manifest as never });
    const to = objects.filter((object) => !unchecked.has(object));
    yield* updateObjects(client, { from: existing, to }, { isServerSide: true, isDryRun: true });
    return release;
  });
  return { ...result, manifest: manifest ?? '' };
}

export function uninstallRelease(api: ReleaseApi, request: ReleaseName): Promise<ReleaseResult> {
  return perform(api, request, function* (client, print) {
    print(yield* uninstall(client, request.name, options));
    return undefined;
  });
}

/** `secrets` is a list of the API server. */
export function listReleases(secrets: unknown): readonly ReleaseSummary[] {
  return newestOf(releasesIn(secrets)).map(
    ({ name, namespace, version: revision, info, chart: { metadata }, config, manifest = '' }) => {
      return {
        name,
        namespace,
        revision,
        status: info.status,
        ...(info.description?.startsWith('Rollback to ') && { isRollback: true }),
        chart: metadata.name,
        version: metadata.version,
        values: config ?? {},
        manifest,
      };
    },
  );
}

export function inputOf(
  api: Pick<ReleaseApi, 'dateMs' | 'seed'>,
  files: SourceFiles,
  request: ChartRequest,
): ChartInput {
  const { valueFiles, set = [], preparation } = request;
  const loaded = loadRequested(files, request);
  if (!loaded.ok) return fail(loaded.failure.message);
  const texts = valueFiles.map((path) => ({
    path,
    text: utf8OnlyText(files, path) ?? fail(`open ${path}: no such file or directory`),
  }));
  try {
    return {
      chart: loaded.chart,
      values: readUserValues({ files: texts, inline: preparation?.values, flags: { set } }),
      skipsSchema: preparation?.skipsSchema === true,
      random: createRng(api.seed ?? Math.floor(api.dateMs()) % 2 ** 31, 'helm'),
    };
  } catch (error) {
    if (error instanceof ValuesError) fail(error.message);
    throw error;
  }
}

type Action = (client: ReleaseClient, print: (text: string) => void) => Task<Release | undefined>;

async function perform(
  api: ReleaseApi | BlockingReleaseApi,
  release: ReleaseName,
  action: Action,
): Promise<ReleaseResult> {
  const task = performing(api, release, action);
  let step = task.next();
  while (step.done !== true) step = task.next(await new Promise(step.value));
  return step.value;
}

export function performNow(api: BlockingReleaseApi, release: ReleaseName, action: Action): ReleaseResult {
  const step = performing(api, release, action).next();
  invariant(step.done === true, () => 'helm waits for a cluster that answers at once');
  return step.value;
}

function* performing(
  api: ReleaseApi | BlockingReleaseApi,
  { namespace }: ReleaseName,
  action: Action,
): Task<ReleaseResult> {
  const lines: string[] = [];
  const print = (text: string): void => void lines.push(...text.replace(/\n$/, '').split('\n'));
  const client = new ReleaseClient(
    {
      *send(request) {
        const response = yield* awaited(api.request(request));
        for (const warning of response.warnings ?? []) print(`Warning: ${warning}`);
        return response;
      },
      dateMs: () => api.dateMs(),
      *awaitChange() {
        yield* awaited(api.pause(POLL_MS));
        return POLL_MS;
      },
      *log(line) {
        print(line);
      },
    },
    namespace,
  );
  const { outcomes } = client;
  try {
    const { version = 0, info, manifest = '' } = (yield* action(client, print)) ?? {};
    return { ok: true, lines, outcomes, revision: version, notes: info?.notes ?? '', manifest };
  } catch (thrown) {
    const error = caught(thrown).message;
    print(`Error: ${error}`);
    return { ok: false, error, lines, outcomes, revision: 0, notes: '', manifest: '' };
  }
}

/** A rejected promise ends `perform` with its error, because the cluster is gone then. */
function* awaited<T>(result: Promise<T> | T): Task<T> {
  return result instanceof Promise ? ((yield (resume) => resume(result)) as T) : result;
}
