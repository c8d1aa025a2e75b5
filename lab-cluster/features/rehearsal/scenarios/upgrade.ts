// Applies the application over its previous version. The data on its claims must still be there.
import type { Pod } from '../../../api/core/pod/types.ts';
import { listed } from '../../../base/text/phrases.ts';
import type { Workload } from '../../../clients/application/workload.ts';
import type { Release } from '../release/release.ts';
import { type ClaimMount, commonClaim, type FolderInPod, stillMounts, unmarkedClaimsOf } from '../run/claim-mounts.ts';
import { dataFoldersOf, isOnClaim } from '../run/data-folders.ts';
import { inspect } from '../run/inspect.ts';
import { install } from '../run/install.ts';
import { hasMarker, hasShell, writeMarker } from '../run/marker-file.ts';
import { nodesWithDisks, onOtherNodes } from '../run/placement.ts';
import type { Run } from '../run/run.ts';
import { underTraffic } from '../run/traffic.ts';
import { identityOf } from '../run/workloads.ts';
import { defineScenario } from './scenario.ts';

export const upgrade = defineScenario({
  name: 'upgrade',
  summary: 'this version is applied over the previous one',
  startsWithPrevious: true,
  // Only old pods end in an upgrade, so it cannot show that repaired pods end well.
  alsoProvenBy: 'rollout',
  async play(run) {
    const before = run.workloads.flatMap((workload) => {
      const pod = firstPodOf(run, workload);
      return pod === undefined ? [] : [{ workload, pod, marked: markData(run, workload, pod) }];
    });
    await underTraffic(run, 'update', () => onOtherNodes(run, nodesWithDisks(run), () => install(run, run.setup.release)));
    inspect(run);
    for (const { workload, pod, marked } of before) {
      for (const each of marked) lookForData(run, workload, each);
      const folders = marked.map(({ data }) => data);
      for (const mount of unmarkedClaimsOf(pod, folders)) lookForClaim(run, workload, pod, mount);
    }
  },
});

interface Marked extends FolderInPod {
  readonly marker: string;
}

function markData(run: Run, workload: Workload, pod: Pod): readonly Marked[] {
  const folders = dataFoldersOf(run, workload);
  if (folders.some((data) => !isOnClaim(data, workload)))
    run.assumptions.add('An upgrade need only keep the data on claims. The scenario restart judges the other data.');
  return folders.flatMap((data) => {
    const marker = isOnClaim(data, workload) ? writeMarker(run, workload, pod, data) : undefined;
    return marker === undefined ? [] : [{ pod, data, marker }];
  });
}

/** For a sidecar, for a container without a shell, and for the further claims of a known program. */
function lookForClaim(run: Run, previous: Workload, oldPod: Pod, old: ClaimMount): void {
  const key = run.keyOf(previous.object);
  if (run.failed.has(key)) return;
  const isKept = isIn(run.setup.release, previous);
  const successors = run.workloads.filter((each) => (isKept ? run.keyOf(each.object) === key : !isIn(run.setup.previous, each)));
  if (successors.flatMap((each) => run.podsOf(each)).some((pod) => stillMounts(pod, oldPod, old))) return;
  const because = `it had the claim ${old.claim} in ${old.at}, and this version does not mount the same data there`;
  run.report({ type: 'untried', object: previous.object, because });
}

function lookForData(run: Run, previous: Workload, marked: Marked): void {
  const { data: old, marker } = marked;
  const key = run.keyOf(previous.object);
  if (run.failed.has(key)) return;
  const untried = (reason: string): void =>
    run.report({ type: 'untried', object: previous.object, because: `it had data in ${old.folder}, and ${reason}` });
  // Apply deletes nothing, so a renamed workload still has its old pod. Its data is of no use there.
  if (!isIn(run.setup.release, previous)) {
    const successors = run.workloads.filter((workload) => !isIn(run.setup.previous, workload));
    if (successors.some((each) => holdsMarker(run, each, marker))) return;
    const names = listed(successors.map(({ object }) => `${object.kind} ${object.metadata.name}`));
    return untried(successors.length === 0 ? 'this version lacks it' : `this version has ${names} instead, where that data was not found`);
  }
  const workload = run.workloads.find(({ object }) => run.keyOf(object) === key);
  const pod = workload && firstPodOf(run, workload);
  if (workload === undefined || pod === undefined) return untried('has no pod in this version');
  const placed = workload.containers.find(({ container }) => container.name === old.placed.container.name);
  const named = dataFoldersOf(run, workload);
  // A known program reads only its own folder. Another one may still read the old folder.
  const folders = placed && named.every(({ isGuessed }) => isGuessed) ? [...named, { ...old, placed }] : named;
  // A program that still has a data folder at the old path looks for its data there.
  const kept = named.filter((data) => data.folder === old.folder && data.placed === placed);
  if ((kept.length > 0 ? kept : folders).some((data) => hasMarker(run, pod, data, marker))) return;
  const same = folders.filter(({ folder }) => folder === old.folder);
  const data = same.find((each) => each.placed === placed) ?? same[0] ?? folders[0];
  if (data === undefined || !hasShell(run, pod, data)) return untried('no shell in this version can look for it');
  run.report({ type: 'data-lost', object: workload.object, data, keptClaim: commonClaim(marked, { pod, data }) });
}

function isIn(release: Release | undefined, { object }: Workload): boolean {
  return release?.objects.some((manifest) => release.isManifestOf(manifest, identityOf(object))) === true;
}

function holdsMarker(run: Run, workload: Workload, marker: string): boolean {
  const pod = firstPodOf(run, workload);
  return pod !== undefined && dataFoldersOf(run, workload).some((data) => hasMarker(run, pod, data, marker));
}

/** In a StatefulSet, that is the same member before and after. */
function firstPodOf(run: Run, workload: Workload): Pod | undefined {
  return run.podsOf(workload).toSorted((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1))[0];
}
