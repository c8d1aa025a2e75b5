// Makes the next revision of a release from a chart.
// Models pkg/action/upgrade.go.
import type { Task } from '../../../base/sim/sim.ts';
import { fromJson, type GoMap } from '../../go-template/values.ts';
import { fail } from '../../kubectl/cli/errors.ts';
import { coalesceTables, coalesceValues } from '../values/coalesce.ts';
import { copyOf } from '../values/values-file.ts';
import { runHooks } from './hooks.ts';
import { type ChartActionOptions, checkLabels } from './install.ts';
import { adoptable, buildObjects, keyOf, type ReleaseObject, withOwner } from './objects.ts';
import { prefixed, problemOf, type ReleaseClient } from './release-client.ts';
import type { Release } from './release-types.ts';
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
import { applyMethodOf, markFailed, rollBack, writeOptionsOf } from './rollback.ts';
import { createRelease, historyOf, nameProblem, pruneHistory, recordRelease, updateRelease } from './storage.ts';
import { waitIfAsked } from './wait.ts';
import { deleteObject, updateObjects } from './write-objects.ts';

export interface UpgradeOptions extends ChartActionOptions {
  /** By default, the values of the current revision count only if the user gives none. */
  readonly oldValues?: 'reset' | 'reuse' | 'reset-then-reuse' | undefined;
}

export interface UpgradePlan {
  readonly history: readonly Release[];
  /** The revision whose objects the cluster is taken to have. */
  readonly current: Release;
  readonly release: Release;
  readonly from: readonly ReleaseObject[];
  readonly to: readonly ReleaseObject[];
}

export function* upgrade(
  client: ReleaseClient,
  name: string,
  input: ChartInput,
  options: UpgradeOptions,
): Task<Release> {
  const plan = yield* planUpgrade(client, name, input, options);
  const { history, current, release } = plan;
  if (options.dryRun !== 'none') {
    release.info.description = options.description || 'Dry run complete';
    return release;
  }
  client.beginAction('upgrade', name);
  const kept = yield* pruneHistory(client, history, options.maxHistory);
  yield* createRelease(client, release);
  const created: ReleaseObject[] = [];
  const problem = yield* problemOf(deploy(client, plan, created, options));
  if (problem !== undefined) yield* failUpgrade(client, release, { problem, created }, options);
  current.info.status = 'superseded';
  // A short history may have lost a current revision that had failed.
  if (kept.includes(current)) yield* recordRelease(client, current);
  Object.assign(release.info, { status: 'deployed', description: options.description || 'Upgrade complete' });
  yield* updateRelease(client, release);
  return release;
}

/** Renders the next revision, and checks that it may have its objects. Writes nothing. */
export function* planUpgrade(
  client: ReleaseClient,
  name: string,
  given: ChartInput,
  options: UpgradeOptions,
): Task<UpgradePlan> {
  yield* connect(client);
  if (nameProblem(name) !== undefined) fail(`release name is invalid: ${name}`);
  const history = yield* historyOf(client, name);
  const last = history.at(-1);
  if (last?.info.status.startsWith('pending-')) fail('another operation (install/upgrade/rollback) is in progress');
  const isUsable = last?.info.status === 'failed' || last?.info.status === 'superseded';
  const current = history.findLast(({ info }) => info.status === 'deployed') ?? (isUsable ? last : undefined);
  if (last === undefined || current === undefined) return fail(`"${name}" has no deployed releases`);
  const input = withOldValues(given, current, options);
  const facts = { name, namespace: current.namespace, revision: last.version + 1, isUpgrade: true };
  const rendering =
    options.dryRun === 'client'
      ? renderAlone(client, input, { release: facts, capabilities: yield* capabilitiesOf(client) })
      : yield* renderWithCluster(client, input, facts);
  yield* checkRendering(client, rendering);
  checkLabels(options.labels);
  const { first_deployed } = current.info;
  const release: Release = {
    name,
    info: {
      first_deployed,
      last_deployed: client.now,
      description: 'Preparing upgrade',
      status: 'pending-upgrade',
      notes: notesOf(rendering, input),
    },
    ...contentOf(rendering, input),
    version: facts.revision,
    namespace: facts.namespace,
    apply_method: applyMethodOf(options, last),
    labels: Object.fromEntries(
      Object.entries({ ...last.labels, ...options.labels }).filter(([, value]) => value !== 'null'),
    ),
  };
  const to = (yield* buildObjects(client, release.manifest, options)).map((object) => withOwner(object, release));
  const old = yield* prefixed(
    'unable to build kubernetes objects from current release manifest',
    buildObjects(client, current.manifest, { validates: false }),
  );
  const known = new Set(old.map(keyOf));
  const added = to.filter((object) => !known.has(keyOf(object)));
  const adopted = yield* prefixed('unable to continue with update', adoptable(client, added, release, options));
  return { history, current, release, from: [...old, ...adopted], to };
}

/** The user's values of a revision together with the defaults of its chart. */
export function computedValues({ chart, config }: Release): GoMap {
  const values = fromJson(chart.values ?? {}) as GoMap;
  return coalesceValues({ name: chart.metadata.name, values, subcharts: [] }, fromJson(config ?? {}) as GoMap);
}

/** Stored values are JSON. So a whole number of an earlier `--set` comes back as a float, as with the real helm. */
export function withOldValues(
  input: ChartInput,
  current: Release,
  { oldValues }: Pick<UpgradeOptions, 'oldValues'>,
): ChartInput {
  const given = input.values.values;
  if (oldValues === 'reset' || (oldValues === undefined && given.size > 0)) return input;
  const values = coalesceTables(copyOf(given), fromJson(current.config ?? {}) as GoMap);
  // With --reuse-values, the defaults of the new chart do not count.
  const chart = oldValues === 'reuse' ? { ...input.chart, values: computedValues(current) } : input.chart;
  return { ...input, chart, values: { ...input.values, values } };
}

function* deploy(
  client: ReleaseClient,
  { current, release, from, to }: UpgradePlan,
  created: ReleaseObject[],
  options: UpgradeOptions,
): Task<void> {
  yield* prefixed('pre-upgrade hooks failed', runHooks(client, release, 'pre-upgrade', options));
  yield* updateObjects(client, { from, to, created }, writeOptionsOf(options, current, release));
  yield* waitIfAsked(client, to, options);
  yield* prefixed('post-upgrade hooks failed', runHooks(client, release, 'post-upgrade', options));
}

function* failUpgrade(
  client: ReleaseClient,
  release: Release,
  { problem, created }: { readonly problem: string; readonly created: readonly ReleaseObject[] },
  options: UpgradeOptions,
): Task<never> {
  const { name } = release;
  const original = `original upgrade error: ${problem}`;
  yield* client.log('WARN', 'upgrade failed', { name, error: problem });
  yield* markFailed(client, release, `Upgrade "${name}" failed: ${problem}`);
  for (const object of options.cleansUp ? created : [])
    yield* prefixed(`an error occurred while cleaning up resources. ${original}`, deleteObject(client, object));
  if (!options.rollsBackOnFailure) fail(problem);
  const good = (yield* historyOf(client, name)).findLast(
    ({ info }) => info.status === 'deployed' || info.status === 'superseded',
  );
  if (good === undefined)
    return fail(`unable to find a previously successful release when attempting to rollback. ${original}`);
  const back = rollBack(client, name, good.version, { ...options, maxHistory: 0, cleansUp: false });
  yield* prefixed(`an error occurred while rolling back the release. ${original}`, back);
  return fail(`release ${name} failed, and has been rolled back due to rollback-on-failure being set: ${problem}`);
}
