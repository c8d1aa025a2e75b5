// Says what a change does to the running application, in each environment that it touches.
import { withoutSecrets } from '../../explain/judge/report-filter.ts';
import { deepEqual } from '../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { withoutUnreadValues } from '../../base/text/quoted-input.ts';
import { objectNameOf } from '../../manifests/application/object-names.ts';
import { grouped } from '../../manifests/application/surroundings.ts';
import { deliveryOf, TOOL_NAMES } from '../../manifests/project/delivery/detect.ts';
import { namespaceNote } from '../../manifests/project/project-notes.ts';
import type { Project, ProjectApplication } from '../../manifests/project/project-types.ts';
import { isNamed, type Release, releaseOf } from '../../manifests/project/release.ts';
import type { Written } from '../try/trial.ts';
import { needsToTry } from '../try/try-project.ts';
import { resultOfChange } from './change-result.ts';
import type { ChangeRequest, ChangeResult, EnvironmentReport, NotJudged, Side } from './change-types.ts';
import { withChartNotes } from './charts/chart-effects.ts';
import { withRemoteCharts } from './remote/downloads.ts';
import { fileEffects, isReadable, skipsOtherTemplates } from './run/file-effects.ts';
import { withArgoForHooks, withHelm3, withHelm4Rejection } from './run/guessed-tool.ts';
import { oncePerValue, withoutMadeUpEffects } from './run/made-up-effects.ts';
import type { Sides } from './run/needs.ts';
import { newNeeds } from './run/new-needs.ts';
import { OldVersions } from './run/old-versions.ts';
import { withOwnerEffects } from './run/owner-effects.ts';
import { type Plan, runChange } from './run/run-change.ts';
import { Setting } from './touched/owners/setting.ts';
import type { ApplicationPair, TouchedEnvironment } from './touched/touched-types.ts';
import { touchedBy } from './touched/touched.ts';
import { secretsIn } from './touched/written-secrets.ts';
import { withVerdicts } from './verdicts.ts';
import { worstFirst } from './watch/reported.ts';
import type { Watched } from './watcher.ts';

const NOTHING: Watched = {
  effects: [],
  notJudged: [],
  questions: [],
  shared: [],
  sharedQuestions: 0,
  codeNotRun: [],
  notRun: [],
  untriedRoutes: [],
  workloads: [],
  assumptions: [],
};
const PARTIAL =
  'What the previous version fails to render counts as new, and the rest as running. Your cluster may have all of it, or none.';

export async function tryChange(request: ChangeRequest): Promise<ChangeResult> {
  const { touched, amended } = await withRemoteCharts(touchedBy(request.previous, request.next), request);
  if (touched.errors.length > 0) return { type: 'refused', errors: touched.errors.map((error) => `error: ${error}`) };
  const environments: EnvironmentReport[] = [];
  const old = new Setting(touched.versions.before);
  for (const environment of touched.environments) {
    const tried = await tryEnvironment(withArgoForHooks(environment) ?? environment, request, old);
    if (typeof tried === 'string') return { type: 'refused', errors: [tried] };
    const whole = withOwnerEffects(tried, environment, request);
    const noted = withChartNotes(whole, environment.pairs, request);
    const decided = withVerdicts(amended(noted));
    const objects = [environment.before, environment.after].flatMap((project) => releaseOf(project).objects);
    const { outcome } = resultOfChange({ environments: [decided], notJudged: [] });
    const report = withoutSecrets({ ...decided, effects: worstFirst(decided.effects), outcome }, objects);
    request.onReport?.(report);
    environments.push(report);
  }
  const notJudged = touched.unjudged.map(({ text, place }): NotJudged => {
    const side = place?.side === 'before' ? 'previous' : 'next';
    const shown = withoutSecrets(withoutUnreadValues(text), secretsIn(touched.versions));
    return {
      text: shown,
      objects: [],
      place: place && { file: request.showPath(place.path, side), line: place.line, side },
    };
  });
  const { outcome } = resultOfChange({ environments, notJudged });
  const notes = [...namespaceNote(touched.versions.before.project), ...touched.versions.after.project.searchNotes];
  return { type: 'report', report: { outcome, environments, notJudged, notes } };
}

async function tryEnvironment(
  environment: TouchedEnvironment,
  request: ChangeRequest,
  whole: Setting,
): Promise<EnvironmentReport | string> {
  const { name, before, after, pairs } = environment;
  await request.progress('building the images');
  const { rebuilt, ...images } = imagesOf(environment, request);
  const [oldRelease, newRelease] = [releaseOf(before), releaseOf(after)];
  const oldVersions = new OldVersions(oldRelease);
  const write = (project: Project, side: Side, asWritten = releaseOf(project)): Written => {
    const { cluster, accepted: ignored, progress } = request;
    const release = oldVersions.releaseOf(asWritten, side);
    const showPath = (path: string): string => request.showPath(path, side);
    return {
      request: { project, cluster, ignored, progress, showPath },
      release,
      ...needsToTry(project, release, images[side]),
    };
  };
  const sides: Sides = { previous: write(before, 'previous', oldRelease), next: write(after, 'next', newRelease) };
  // Without all its new objects, an application would seem to delete the others. So it stays as it is.
  const unread = pairs.filter(
    (pair) => pair.isChanged && (!isReadable(pair, sides.next.release) || skipsOtherTemplates(pair)),
  );
  const applied = pairs.filter((pair) => pair.isChanged && !unread.includes(pair));
  const applications = pairs.flatMap((pair) => (unread.includes(pair) ? pair.before : pair.after) ?? []);
  const next = unread.length === 0 ? sides.next : write({ ...after, applications }, 'next');
  const isBystander = bystandersIn(next.release, applied);
  const plan: Plan = { previous: sides.previous, next, images: images.previous, rebuilt, oldVersions, isBystander };
  const watched = applied.length === 0 ? NOTHING : await runChange(plan, request);
  if (typeof watched === 'string') return watched;
  if ('delivery' in watched) {
    const report = await tryEnvironment(withHelm3(environment), request, whole);
    return typeof report === 'string' ? report : withHelm4Rejection(report, watched, next);
  }
  const ofVersions = oldVersions.remarks(newRelease.objects, sides.next);
  const real = withoutMadeUpEffects(watched.effects, plan);
  // Only a part of a version that does not render has run, so its failures say nothing.
  const isPartial = oldRelease.parts.some(
    ({ source, isUnreadable }) =>
      isUnreadable && 'rendered' in source && applied.some((pair) => pair.before?.parts.includes(source)),
  );
  const sure = real.effects.filter(
    (effect) => !(isPartial && effect.kind === 'repaired' && effect.fields.length === 0),
  );
  const ofFiles = fileEffects(sides, watched.effects, pairs);
  const inFiles = ofFiles.effects.filter(
    (effect) => !(isPartial && oldVersions.excuses(effect, newRelease.objects, sides.next)),
  );
  const effects = [...sure, ...inFiles, ...ofVersions.effects, ...newNeeds(plan, watched, whole)];
  const isExplained = ofFiles.effects.some(({ fails }) => fails);
  const notJudged = [
    ...oncePerValue([...watched.notJudged, ...real.notJudged]),
    ...(isExplained ? [] : unread).map((pair) => ({
      text: `${pair.after?.name} was not tried, because a part of it cannot be read or rendered. kubelab check says why.`,
      objects: [],
    })),
  ];
  return {
    name,
    // The caller decides the outcome once it has added all effects.
    outcome: 'passed',
    kubernetes: after.definitions.release.version,
    applications: pairs.flatMap((pair) => (pair.isChanged ? (pair.after ?? pair.before ?? []) : [])).map(withTool),
    effects,
    notJudged,
    shared: [...new Set([...watched.shared, ...ofFiles.shared, ...ofVersions.shared])],
    sharedQuestions: watched.sharedQuestions,
    codeNotRun: watched.codeNotRun,
    notRun: watched.notRun,
    untriedRoutes: watched.untriedRoutes,
    workloads: watched.workloads,
    assumptions: [
      ...watched.assumptions,
      ...real.assumptions,
      ...ofVersions.assumptions,
      ...(isPartial ? [PARTIAL] : []),
    ],
  };
}

function imagesOf(
  { before, after }: TouchedEnvironment,
  request: ChangeRequest,
): Record<Side | 'rebuilt', Plan['images']> {
  const [own, oldBuilds, newBuilds] = [
    request.cluster.images ?? [],
    before.images().definitions(),
    after.images().definitions(),
  ];
  const rebuilt = newBuilds.filter((image) =>
    oldBuilds.some((old) => old.project?.name === image.project?.name && !deepEqual(old, image)),
  );
  // Of two builds with one name and tag, the later one counts.
  return { previous: [...own, ...newBuilds, ...oldBuilds], next: [...own, ...oldBuilds, ...newBuilds], rebuilt };
}

function withTool({ name, owner, parts }: ProjectApplication): EnvironmentReport['applications'][number] {
  return {
    name: owner?.object.name ?? name,
    tool: [...new Set(parts.map((part) => TOOL_NAMES[deliveryOf(part).tool]))].join(' and '),
  };
}

function bystandersIn(release: Release, applied: readonly ApplicationPair[]): (manifest: KubeObject) => boolean {
  const changed = new Set(applied.flatMap(({ after }) => after?.parts ?? []));
  const written = release.parts.flatMap(({ source, manifests }) =>
    manifests.filter(isNamed).map((object) => ({ source, object })),
  );
  const byName = grouped(written, ({ object }) => [object.metadata.name]);
  return (manifest) => {
    const holders = (byName.get(manifest.metadata.name) ?? []).filter(({ object }) =>
      release.isManifestOf(object, objectNameOf(manifest)),
    );
    return holders.length > 0 && !holders.some(({ source }) => changed.has(source));
  };
}
