// Creates and deletes the cluster of minikube or kind.
// Simplified: one cluster runs at a time. So a new one replaces it, and an empty one with the user's settings follows a
// deleted one.
import {
  checkedWarnings,
  choiceIn,
  chosenRelease,
  gateMistake,
  type ReleaseChoice,
  VERSION_WORDS,
} from '../../../api/shared/releases/choice.ts';
import { releaseNamed, RELEASES } from '../../../api/shared/releases/release.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { Promised } from '../../../base/sim/task.ts';
import type { ClusterOptions } from '../../../cluster/cluster-types.ts';
import { type LocalCluster, localNameProblem } from '../../../cluster/presets/local-cluster.ts';
import type { ClusterOwner } from '../computer-link.ts';
import { confirmDiscard } from './consent.ts';
import { type Context, fail, note } from './context.ts';
import { kubeconfigFile, switchContext } from './contexts.ts';

interface CommonFlags {
  readonly yes: boolean;
  readonly kubeconfig?: string;
}

export function localOptions(running: ClusterOptions, local: LocalCluster, choice: ReleaseChoice): ClusterOptions {
  const problem = localNameProblem(local.tool, local.name);
  if (problem !== undefined) fail(`the name "${local.name}" ${problem}`);
  const usual = usualOptions(running);
  const options = { ...usual, ...choice, local: { ...local, former: choiceIn(usual) } };
  const mistake = gateMistake(chosenRelease(options));
  return mistake === undefined ? options : fail(`feature gates: ${mistake}`);
}

export function* createLocal(ctx: Context, local: LocalCluster, choice: ReleaseChoice, flags: CommonFlags): Task<void> {
  const options = localOptions(ownerOf(ctx).options, local, choice);
  const bookmark = yield* replace(
    ctx,
    options,
    flags,
    'kubelab runs one cluster at a time. This replaces the running one',
  );
  for (const warning of checkedWarnings(options)) yield* note(ctx, `${warning}.`);
  if (bookmark !== undefined) yield* note(ctx, `the bookmark "${bookmark}" leads back to the earlier cluster.`);
}

export function* deleteLocal(ctx: Context, flags: CommonFlags): Task<void> {
  const bookmark = yield* replace(
    ctx,
    usualOptions(ownerOf(ctx).options),
    flags,
    `This deletes the cluster "${ctx.name}"`,
  );
  yield* note(
    ctx,
    `an empty cluster with your usual settings runs now.${bookmark ? ` The bookmark "${bookmark}" leads back.` : ''}`,
  );
}

/**
 * `source` names the flag or field. Simplified: the oldest simulated version stands in for earlier ones, which many
 * tutorials name.
 */
export function simulatedVersion(
  source: string,
  version: string,
): { readonly choice: ReleaseChoice; readonly remark?: string } {
  if (version === '' || version === 'stable') return { choice: {} };
  if (releaseNamed(version) !== undefined) return { choice: choiceIn({ kubernetes: version }) };
  const oldest = RELEASES[0]?.minor ?? '';
  const isOlder = Number(/^v?1\.(\d+)(?:\.\d+)?$/.exec(version)?.[1]) < Number(oldest.slice('1.'.length));
  if (!isOlder) fail(`${source}: the version "${version}" is not simulated. Use ${VERSION_WORDS}`);
  const remark = `Kubernetes ${version} is not simulated, so the cluster gets ${oldest}. APIs that were removed since then are missing.`;
  return { choice: { kubernetes: oldest }, remark };
}

export function* versionChoice(ctx: Context, source: string, version: string): Task<ReleaseChoice> {
  const { choice, remark } = simulatedVersion(source, version);
  if (remark !== undefined) yield* note(ctx, remark);
  return choice;
}

function ownerOf({ link: { owner }, tool }: Context): ClusterOwner {
  if (owner === undefined)
    fail(`${tool} cannot replace the cluster from this script. Run it in a terminal, or with "kubelab shell"`);
  if (owner.neededBy === undefined) return owner;
  return fail(
    `the ${owner.neededBy} needs its cluster, and kubectl already uses it. Leave the ${owner.neededBy} to use ${tool}`,
  );
}

function usualOptions(running: ClusterOptions): ClusterOptions {
  const {
    local,
    resume: _state,
    eventsBefore: _events,
    repeatedUntilUs: _repeated,
    kubernetes,
    featureGates,
    ...others
  } = running;
  return { ...others, ...choiceIn(local?.former ?? { kubernetes, featureGates }) };
}

/** Returns the name of the bookmark for the earlier cluster. */
function* replace(
  ctx: Context,
  options: ClusterOptions,
  { yes, kubeconfig: path = '' }: CommonFlags,
  action: string,
): Task<string | undefined> {
  // A damaged kubeconfig must stop the command while the cluster still exists.
  kubeconfigFile(ctx, path);
  if (!yes) yield* confirmDiscard(ctx, action);
  const owner = ownerOf(ctx);
  const removed = owner.options.local;
  const done = new Promised<string | undefined | Error>();
  const { waitFor = fail('this script cannot wait for a new cluster') } = ctx.link;
  waitFor(
    () => owner.replace(options).catch((error: unknown) => error as Error),
    (result) => done.settle(result),
  );
  const result = yield* done.wait();
  if (result instanceof Error) fail(result.message);
  switchContext(ctx, options.local, { removed, path });
  return result;
}
