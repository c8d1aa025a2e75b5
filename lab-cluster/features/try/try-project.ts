// Tries a project in a cluster of its own: supplies its needs, creates its objects, lets them settle, and reports.
import { correctedNeeds } from '../../clients/project/config/corrected-needs.ts';
import { Installer } from '../../clients/project/installer.ts';
import { modelWithNeeds } from '../../clients/project/needs/needs.ts';
import { roomFor } from '../../clients/project/needs/room.ts';
import { withStandIns } from '../../clients/project/needs/stand-ins.ts';
import { isNamed, type Release, releaseOf } from '../../clients/project/release.ts';
import { bootToIdle } from '../../cluster/boot-to-idle.ts';
import { createCluster } from '../../cluster/create-cluster.ts';
import { ClusterApi } from '../../cluster/inputs/cluster-api.ts';
import { ImageCatalogue } from '../../components/node/images/image-catalogue.ts';
import type { ImageDefinition } from '../../components/node/images/image-definition.ts';
import { installStage } from './install.ts';
import { defaultClassNeeds, imageNeeds } from './local-needs.ts';
import { metNeeds } from './met-needs.ts';
import { stageOf } from './order.ts';
import { chartRefusals } from './refusals.ts';
import { reportOf } from './report.ts';
import { Settler } from './settle.ts';
import { keepingFailedPods, withSubstitutes } from './substitutes.ts';
import { skipUnjudgedCommands } from './skipped-commands.ts';
import { supplyNeeds } from './supply.ts';
import { identityOf, type Trial } from './trial.ts';
import type { TryRequest, TryResult } from './try-types.ts';

const MAX_PODS = 2000;
/** Each round skips one command of a workload. */
const MAX_ROUNDS = 3;
/** Without a readiness probe, a pod is ready before its program has started or crashed. Load balancers need as long. */
const START_SECONDS = 25;
const MIN_WORKERS = 3;
const MAX_WORKERS = 60;
const PODS_PER_NODE = 70;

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
  if (room.pods > MAX_PODS)
    return refused(`error: the files ask for ${room.pods} pods, and a try takes at most ${MAX_PODS}. Name a smaller folder`);
  await progress('starting the cluster');
  // Any node holds all pods, so that none waits for room.
  const size = {
    workers: Math.min(MAX_WORKERS, Math.max(MIN_WORKERS, room.nodes, Math.ceil(room.pods / PODS_PER_NODE))),
    nodeCpus: Math.min(1024, 4 + Math.ceil(room.cpus)),
    nodeMemoryGi: Math.min(8192, 16 + Math.ceil(room.memoryMi / 1024)),
  };
  const cluster = createCluster({ ...(request.cluster.workers === undefined && size), ...request.cluster, ...project.choice, images });
  if (!bootToIdle(cluster) || cluster.parts.machines.isBare)
    return refused('error: this preset has no running cluster to try the files in');
  const { preset } = cluster.parts.machines;
  if (preset.names !== undefined && needs.some(({ kind, name }) => kind === 'node' || name.includes('/hostname=node-')))
    return refused(`error: a try with the preset ${preset.name} does not support files that name a node. Use --preset kubeadm`);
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

async function prepareCluster({ cluster, needs }: Trial): Promise<void> {
  const api = new ClusterApi(cluster);
  // The user's cluster has its own classes, so each that the files use must be a listed stand-in.
  await api.request({ method: 'DELETE', path: '/apis/storage.k8s.io/v1/storageclasses' });
  await supplyNeeds(api, needs);
  // The pods of stand-ins start before the user's quotas and Pod Security labels could stop them.
  cluster.runToIdle(60_000_000);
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
  const settler = new Settler(trial);
  await settler.untilSettled();
  if (manifests.some((manifest) => stageOf(manifest) === 'after-start')) {
    await installStage(trial, api, manifests, 'after-start');
    await settler.untilSettled();
  }
  for (let round = 0; round < MAX_ROUNDS; round++) {
    await settler.wait(START_SECONDS);
    const skipped = await skipUnjudgedCommands(trial, api, manifests);
    if (skipped.length === 0) break;
    trial.skipped.push(...skipped);
    await settler.untilSettled();
  }
  await settler.watch();
  return settler.hasMetGoal;
}
