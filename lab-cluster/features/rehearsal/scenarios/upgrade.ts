// Applies the application over its previous version, under traffic. `../change/` adds the effects of the change.
// Each container must find the data of its writable claims where it was. Only equal mounts give a pass. A marker can
// only show a loss.
import type { Pod } from '../../../api/core/pod/types.ts';
import { mountAt } from '../../../manifests/application/hazards/reading/mounts.ts';
import { objectNameOf } from '../../../manifests/application/object-names.ts';
import type { PlacedContainer, Workload } from '../../../manifests/application/workload.ts';
import type { Release } from '../../../manifests/project/release.ts';
import { commonClaim, isOnWritableClaim, keepsData, type RunningMount, runningMounts } from '../run/claim-mounts.ts';
import { dataFoldersOf, isOnClaim } from '../run/data-folders.ts';
import { inspect } from '../run/inspect.ts';
import { installUpgrade } from '../run/install.ts';
import { hasMarker, hasShell, writeMarker } from '../run/marker-file.ts';
import { nodesWithDisks, onOtherNodes } from '../run/placement.ts';
import type { RehearsalRun } from '../run/rehearsal-run.ts';
import { containerSuccessors, lastingOf, workloadSuccessors } from '../../../manifests/application/successors.ts';
import type { DataFolder } from '../run/symptom.ts';
import { underTraffic } from '../run/traffic.ts';
import { defineScenario } from './scenario.ts';

export const upgrade = defineScenario({
  name: 'upgrade',
  series: 'upgrade',
  summary: 'this version is applied over the previous one',
  startsWithPrevious: true,
  // Only old pods end in an upgrade, so it cannot show that repaired pods end well.
  alsoProvenBy: 'rollout',
  play(run) {
    const previous = run.workloads;
    run.previous = previous;
    const before = previous.flatMap((workload) =>
      lastingOf(workload).flatMap((placed) => markData(run, workload, placed) ?? []),
    );
    underTraffic(run, 'update', () => onOtherNodes(run, nodesWithDisks(run), () => installUpgrade(run)));
    inspect(run);
    // Without pruning, a renamed workload still has its old pod. Its data is of no use there.
    const current = run.workloads.filter((each) => isIn(run.setup.release, each) || !isIn(run.setup.previous, each));
    const working = previous.filter(({ object }) => !run.failed.has(run.keyOf(object)));
    const successors = workloadSuccessors(working, current);
    for (const old of before) {
      const workload = successors.get(old.workload);
      const placed = workload && containerSuccessors(old.workload, workload).get(old.placed);
      if (working.includes(old.workload)) compare(run, old, placed && runningContainer(run, workload, placed));
    }
  },
});

interface RunningContainer {
  readonly workload: Workload;
  readonly placed: PlacedContainer;
  readonly pod: Pod;
  readonly mounts: readonly RunningMount[];
  readonly folders: readonly DataFolder[];
}

interface MarkedContainer extends RunningContainer {
  /** By data folder on a claim. Undefined if the file could not be written. */
  readonly markers: ReadonlyMap<string, string | undefined>;
}

function markData(run: RehearsalRun, workload: Workload, placed: PlacedContainer): MarkedContainer | undefined {
  const old = runningContainer(run, workload, placed);
  if (old === undefined) return undefined;
  const onClaims = old.folders.filter((data) => isOnClaim(data, workload));
  if (onClaims.length < old.folders.length)
    run.assumptions.add('An upgrade need only keep the data on claims. The restart scenario checks the other data.');
  return { ...old, markers: new Map(onClaims.map((data) => [data.folder, writeMarker(run, workload, old.pod, data)])) };
}

function compare(run: RehearsalRun, old: MarkedContainer, next: RunningContainer | undefined): void {
  const paths = new Set([...old.markers.keys(), ...old.mounts.map(({ at }) => at)]);
  // A data folder stands for its whole mount once it has moved or has been reported.
  const settled = new Set<string | undefined>();
  for (const path of paths) {
    const before = { mounts: old.mounts, path };
    if (!isOnWritableClaim(before) || settled.has(path)) continue;
    const data = next && expectedFolder(old, next, path);
    const isKept =
      data !== undefined && next !== undefined && keepsData(before, { mounts: next.mounts, path: data.folder });
    if (!isKept || data.folder !== path) settled.add(mountAt(path, old.mounts)?.at);
    if (data !== undefined && next !== undefined && hasLostMarker(run, old, next, path, data)) {
      const keptClaim = commonClaim(before, { mounts: next.mounts, path: data.folder });
      // The old claim shows that the folder holds data, whatever its name is.
      run.report({ type: 'data-lost', object: next.workload.object, data: { ...data, isGuessed: false }, keptClaim });
    } else if (!isKept) reportChange(run, old, next, path);
  }
}

/** A known program reads the data folder that its new settings name. Any other program may still read the old path. */
function expectedFolder(old: MarkedContainer, { placed, folders, mounts }: RunningContainer, path: string): DataFolder {
  const known = old.markers.has(path) ? folders.filter(({ isGuessed }) => !isGuessed) : [];
  const moved = known.find(({ folder }) => keepsData({ mounts: old.mounts, path }, { mounts, path: folder }));
  return known.find(({ folder }) => folder === path) ?? moved ?? known[0] ?? { placed, folder: path, isGuessed: true };
}

/**
 * False if the loss is in doubt: another workload may have another task, and an unknown program may follow a mount that
 * has moved.
 */
function hasLostMarker(
  run: RehearsalRun,
  old: MarkedContainer,
  next: RunningContainer,
  path: string,
  data: DataFolder,
): boolean {
  const marker = old.markers.get(path);
  if (marker === undefined || isReplaced(run, old, next)) return false;
  const places = data.isGuessed && mountAt(path, next.mounts) === undefined ? [data, ...next.folders] : [data];
  return !places.some((each) => hasMarker(run, next.pod, each, marker)) && hasShell(run, next.pod, data);
}

function reportChange(
  run: RehearsalRun,
  old: RunningContainer,
  next: RunningContainer | undefined,
  path: string,
): void {
  run.report({
    type: 'mount-changed',
    object: old.workload.object,
    container: old.placed.container.name,
    claim: mountAt(path, old.mounts)?.claim,
    path,
    next: next?.workload.object,
    isReplaced: next !== undefined && isReplaced(run, old, next),
  });
}

function isReplaced(run: RehearsalRun, old: RunningContainer, next: RunningContainer): boolean {
  return run.keyOf(old.workload.object) !== run.keyOf(next.workload.object);
}

function isIn(release: Release | undefined, { object }: Workload): boolean {
  return release?.objects.some((manifest) => release.isManifestOf(manifest, objectNameOf(object))) === true;
}

/** It is in the first pod. In a StatefulSet, that is the same member before and after. */
function runningContainer(
  run: RehearsalRun,
  workload: Workload,
  placed: PlacedContainer,
): RunningContainer | undefined {
  const pods = run.podsOf(workload).filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  const [pod] = pods.toSorted((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1));
  const folders = dataFoldersOf(run, workload).filter((data) => data.placed === placed);
  return pod && { workload, placed, pod, folders, mounts: runningMounts(run, pod, placed.container.name) };
}
