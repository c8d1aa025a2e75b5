// Tries a project in a cluster of its own: supplies its needs, creates its objects, lets them settle, and reports.
import { withoutSecrets } from '../../explain/judge/report-filter.ts';
import { shellLine } from '../../base/text/shell-word.ts';
import { startingFile } from '../../manifests/project/compose/compose-files.ts';
import { correctedNeeds } from '../../manifests/project/config/corrected-needs.ts';
import { modelWithNeeds } from '../../manifests/project/needs/needs.ts';
import { roomFor } from '../../manifests/project/needs/room.ts';
import { isNamed, type Release, releaseOf } from '../../manifests/project/release.ts';
import { ImageCatalogue } from '../../components/node/images/image-catalogue.ts';
import type { ImageDefinition } from '../../components/node/images/image-definition.ts';
import { TrialRun } from '../runner/trial-run.ts';
import { findingsOf } from './findings.ts';
import { install } from './install.ts';
import { defaultClassNeeds, imageNeeds, withKinderDisks } from '../../manifests/project/needs/local-needs.ts';
import { metNeeds } from './met-needs.ts';
import { stageOf } from './order.ts';
import { chartRefusals } from './refusals.ts';
import { reportOf } from './report.ts';
import { withSubstitutes } from '../runner/substitutes.ts';
import { skipUnjudgedCommands } from './skipped-commands.ts';
import { clusterFor, prepareCluster } from './trial-cluster.ts';
import { identityOf, type Trial } from './trial.ts';
import type { TryRequest, TryResult } from './try-types.ts';

export async function tryProject(request: TryRequest): Promise<TryResult> {
  const { project, progress } = request;
  const refused = (...errors: readonly string[]): TryResult => ({ type: 'refused', errors });
  if (project.errors.length > 0) return refused(...project.errors.map((error) => `error: ${error}`));
  const release = releaseOf(project);
  if (release.parts.length === 0)
    return refused('error: found no manifest, Helm chart or Kustomize overlay to try', ...offerOfInit(request));
  await progress('building the images');
  const images = [...(request.cluster.images ?? []), ...project.images().definitions()];
  const { model, needs: unmet } = needsToTry(project, release, images);
  const needs = [...unmet, ...metNeeds(model.around, project.images().matches)];
  const room = roomFor(model.around.objects, needs);
  const started = await clusterFor(request, { images, needs, room });
  if (typeof started === 'string') return refused(started);
  const { cluster } = started;
  const runner = new TrialRun(cluster, request);
  const trial: Trial = {
    request,
    release,
    model,
    needs,
    cluster,
    applied: runner.applied,
    run: runner,
    rejected: [],
    skipped: [],
  };
  trial.skipped.push(...chartRefusals(trial, runner.installer));
  await progress('simulating what the files need');
  await prepareCluster(trial);
  await install(trial, runner);
  await runner.run({ skipCommands: () => skipUnjudgedCommands(trial, runner) });
  await progress('sending requests');
  const until = request.until && { condition: request.until.text, isMet: runner.hasMetGoal };
  const findings = findingsOf(trial);
  const secrets = [...model.around.ofKind('Secret'), ...cluster.parts.store.listAt('secrets')];
  const report = withoutSecrets(
    reportOf(trial, findings, { room, ...(until && { until }) }),
    secrets,
    () => model.around.objects,
  );
  return { type: 'report', report, findings, written: trial, cluster, roots: runner.api.inputs };
}

function offerOfInit({ project: { folders, files }, showPath }: TryRequest): readonly string[] {
  const [folder] = folders;
  const file = folder && startingFile(files.names(folder) ?? []);
  if (!folder || !file) return [];
  return [
    `This folder has ${file}. To create manifests from it, run: ${shellLine(['kubelab', 'init', showPath(folder)]).replace(/ \.$/, '')}`,
  ];
}

/** The editor offers the same stand-ins. */
export function needsToTry(
  project: TryRequest['project'],
  release: Release,
  images: readonly ImageDefinition[],
): Pick<Trial, 'model' | 'needs'> {
  const manifests = distinctManifests(release);
  const leftOut = project.applications.flatMap((each) => each.leftOut);
  const { application: model, needs: shared } = modelWithNeeds({
    kubernetes: project.definitions.release,
    manifests,
    namespace: release.namespace,
    leftOut,
    images: new ImageCatalogue(images),
  });
  const needs = [
    ...correctedNeeds(shared, project.config.needs, release.namespace),
    ...defaultClassNeeds(model),
    ...imageNeeds(model),
  ];
  return { model, needs: withKinderDisks(needs, model) };
}

/** Of several manifests of one object, the last one counts. */
function distinctManifests(release: Release): readonly unknown[] {
  const all = release.parts.flatMap(({ manifests }) => manifests).filter((manifest) => stageOf(manifest) !== 'never');
  const idOf = (each: unknown): unknown => (isNamed(each) ? identityOf(each, release) : each);
  return [...new Map(withSubstitutes(all).map((manifest) => [idOf(manifest), manifest])).values()];
}
