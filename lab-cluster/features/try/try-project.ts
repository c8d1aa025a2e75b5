// Tries a project in a cluster of its own: supplies its needs, creates its objects, lets them settle, and reports.
import { correctedNeeds } from '../../manifests/project/config/corrected-needs.ts';
import { Installer } from '../../manifests/project/installer.ts';
import { modelWithNeeds } from '../../manifests/project/needs/needs.ts';
import { roomFor } from '../../manifests/project/needs/room.ts';
import { withStandIns } from '../../manifests/project/needs/stand-ins.ts';
import { isNamed, type Release, releaseOf } from '../../manifests/project/release.ts';
import { ClusterApi } from '../../cluster/inputs/cluster-api.ts';
import { ImageCatalogue } from '../../components/node/images/image-catalogue.ts';
import type { ImageDefinition } from '../../components/node/images/image-definition.ts';
import { Runner } from '../runner/runner.ts';
import { installStage } from './install.ts';
import { defaultClassNeeds, imageNeeds } from './local-needs.ts';
import { metNeeds } from './met-needs.ts';
import { stageOf } from './order.ts';
import { chartRefusals } from './refusals.ts';
import { reportOf } from './report.ts';
import { keepingFailedPods, withSubstitutes } from './substitutes.ts';
import { skipUnjudgedCommands } from './skipped-commands.ts';
import { clusterFor, prepareCluster } from './trial-cluster.ts';
import { identityOf, type Trial } from './trial.ts';
import type { TryRequest, TryResult } from './try-types.ts';

export async function tryProject(request: TryRequest): Promise<TryResult> {
  const { project, progress } = request;
  const refused = (...errors: readonly string[]): TryResult => ({ type: 'refused', errors });
  if (project.errors.length > 0) return refused(...project.errors.map((error) => `error: ${error}`));
  const release = releaseOf(project);
  if (release.parts.length === 0) return refused('error: found no manifest, Helm chart or Kustomize overlay to try');
  await progress('building the images');
  const images = [...(request.cluster.images ?? []), ...project.images().definitions()];
  const { manifests, model, needs: unmet } = needsToTry(project, release, images);
  const needs = [...unmet, ...metNeeds(model.around, project.images().matches)];
  const room = roomFor(model.around.objects, needs);
  const started = await clusterFor(request, { images, needs, room });
  if (typeof started === 'string') return refused(started);
  const { cluster } = started;
  const trial: Trial = { request, release, model, needs, cluster, applied: new Map(), rejected: [], skipped: [] };
  trial.skipped.push(...(await chartRefusals(trial, new Installer(new ClusterApi(cluster), cluster))));
  await progress('supplying the stand-ins');
  await prepareCluster(trial);
  const api = new ClusterApi(cluster);
  const hasMetGoal = await run(trial, api, manifests.map(withStandIns(needs, release.namespace)).map(keepingFailedPods));
  await progress('sending requests');
  const until = request.until && { condition: request.until.text, isMet: hasMetGoal };
  return { type: 'report', report: reportOf(trial, { room, ...(until && { until }) }), cluster, roots: api.inputs };
}

/** The editor offers the same stand-ins. */
export function needsToTry(
  project: TryRequest['project'],
  release: Release,
  images: readonly ImageDefinition[],
): Pick<Trial, 'model' | 'needs'> & { readonly manifests: readonly unknown[] } {
  const manifests = distinctManifests(release);
  const leftOut = project.applications.flatMap((each) => each.leftOut);
  const { application: model, needs: shared } = modelWithNeeds({
    kubernetes: project.definitions.release,
    manifests,
    namespace: release.namespace,
    leftOut,
    images: new ImageCatalogue(images),
  });
  const needs = [...correctedNeeds(shared, project.config.needs, release.namespace), ...defaultClassNeeds(model), ...imageNeeds(model)];
  return { manifests, model, needs };
}

/** Of several manifests of one object, the last one counts. */
function distinctManifests(release: Release): readonly unknown[] {
  const all = release.parts.flatMap(({ manifests }) => manifests).filter((manifest) => stageOf(manifest) !== 'never');
  const idOf = (each: unknown): unknown => (isNamed(each) ? identityOf(each, release) : each);
  return [...new Map(withSubstitutes(all).map((manifest) => [idOf(manifest), manifest])).values()];
}

/** Returns whether the condition of the request was met. */
async function run(trial: Trial, api: ClusterApi, manifests: unknown[]): Promise<boolean> {
  const { cluster, request } = trial;
  for (const stage of ['definitions', 'classes', 'settings', 'dry-run', 'workloads'] as const) {
    await request.progress(`applying: ${trial.applied.size} of ${manifests.length}`);
    // Pods need the default account of their namespace, and the status of its quota.
    if (stage === 'workloads') cluster.runUntil(cluster.nowUs + 1_000_000);
    await installStage(trial, api, manifests, stage);
  }
  const runner = new Runner(cluster, trial.applied, request);
  await runner.settle();
  if (manifests.some((manifest) => stageOf(manifest) === 'after-start')) {
    await installStage(trial, api, manifests, 'after-start');
    await runner.settle();
  }
  await runner.watch(() => skipUnjudgedCommands(trial, api, manifests));
  return runner.hasMetGoal;
}
