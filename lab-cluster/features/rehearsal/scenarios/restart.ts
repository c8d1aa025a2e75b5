// Writes a file into each data folder, deletes the pod, and looks for the file in its replacement.
import type { Pod } from '../../../api/core/pod/types.ts';
import { commonClaim, type MountedPath, runningMounts } from '../run/claim-mounts.ts';
import { dataFoldersOf, noteScratchVolumes } from '../run/data-folders.ts';
import { hasMarker, writeMarker } from '../run/marker-file.ts';
import { onOtherNodes } from '../run/placement.ts';
import type { RehearsalRun } from '../run/rehearsal-run.ts';
import type { DataFolder } from '../run/symptom.ts';
import { underTraffic } from '../run/traffic.ts';
import { defineScenario } from './scenario.ts';

export const restart = defineScenario({
  name: 'restart',
  series: 'pods',
  summary: 'a pod of each workload is deleted; its data must outlive it',
  play(run) {
    run.assumptions.add(
      'Data is in the data folders of known images, in claims, and in volumes with names such as data or uploads.',
    );
    for (const workload of run.workloads) noteScratchVolumes(run, workload);
    const chosen = run.workloads.flatMap((workload) =>
      run
        .podsOf(workload)
        .slice(0, 1)
        .map((pod) => ({ workload, pod })),
    );
    const written = chosen.flatMap(({ workload, pod }) =>
      dataFoldersOf(run, workload).map((data) => ({
        workload,
        pod,
        data,
        before: pathIn(run, pod, data),
        marker: writeMarker(run, workload, pod, data),
      })),
    );
    const old = new Set(run.store.listAt('pods').map(({ metadata }) => metadata.uid));
    const avoided = run.variation.hasWorstPlacement ? written.map(({ pod }) => pod.spec.nodeName) : [];
    underTraffic(run, 'deletion', () =>
      onOtherNodes(run, avoided, () => {
        for (const { workload, pod } of chosen) {
          run.delete(pod);
          if (workload.object.kind === 'Pod') run.fail(pod);
        }
      }),
    );
    for (const {
      workload: { object },
      before,
      data,
      marker,
    } of written) {
      const next = run.failed.has(run.keyOf(object))
        ? undefined
        : run.podsOf({ object }).find(({ metadata }) => !old.has(metadata.uid));
      if (next !== undefined && marker !== undefined && !hasMarker(run, next, data, marker))
        run.report({ type: 'data-lost', object, data, keptClaim: commonClaim(before, pathIn(run, next, data)) });
    }
  },
});

function pathIn(run: RehearsalRun, pod: Pod, { placed, folder }: DataFolder): MountedPath {
  return { mounts: runningMounts(run, pod, placed.container.name), path: folder };
}
