// Writes a file into each data folder, deletes the pod, and looks for the file in its replacement.
import type { Pod } from '../../../api/core/pod/types.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { isPersistent, mountAt, mountsOf } from '../../../clients/application/hazards/reading/mounts.ts';
import type { Workload } from '../../../clients/application/workload.ts';
import { ADMIN } from '../../../cluster/inputs/kubectl-process.ts';
import { dataFoldersOf } from '../run/data-folders.ts';
import { onOtherNodes } from '../run/placement.ts';
import type { Run } from '../run/run.ts';
import type { DataFolder } from '../run/symptom.ts';
import { underTraffic } from '../run/traffic.ts';
import { defineScenario } from './scenario.ts';

const WRITE = 'mkdir -p "$0" && echo kept > "$0/.kubelab-rehearsal"';
const READ = 'test -s "$0/.kubelab-rehearsal"';

export const restart = defineScenario({
  name: 'restart',
  summary: 'a pod of each workload is deleted; its data must outlive it',
  async play(run) {
    run.assumptions.add('Data is in the data folders of known images, in claims, and in volumes with names such as data or uploads.');
    const chosen = run.workloads.flatMap((workload) =>
      run
        .podsOf(workload)
        .slice(0, 1)
        .map((pod) => ({ workload, pod })),
    );
    const written = chosen.flatMap(({ workload, pod }) =>
      dataFoldersOf(run, workload)
        .filter((data) => write(run, workload, pod, data))
        .map((data) => ({ workload, pod, data })),
    );
    const old = new Set(run.store.listAt('pods').map(({ metadata }) => metadata.uid));
    const avoided = run.variation.hasWorstPlacement ? written.map(({ pod }) => pod.spec.nodeName) : [];
    await underTraffic(run, 'deletion', () =>
      onOtherNodes(run, avoided, async () => {
        for (const { workload, pod } of chosen) {
          await run.delete(pod);
          if (workload.object.kind === 'Pod') run.fail(pod);
        }
      }),
    );
    for (const {
      workload: { object },
      data,
    } of written) {
      const next = run.failed.has(run.keyOf(object)) ? undefined : run.podsOf({ object }).find(({ metadata }) => !old.has(metadata.uid));
      if (next !== undefined && !succeeds(run, next, data, READ)) run.report({ type: 'data-lost', object, data });
    }
  },
});

/** False if the container has no shell, or may not write there. */
function write(run: Run, workload: Workload, pod: Pod, data: DataFolder): boolean {
  if (succeeds(run, pod, data, WRITE)) return true;
  const { object } = workload;
  const mount = mountAt(data.folder, mountsOf(data.placed, workload));
  const because = `a shell in container ${data.placed.container.name} cannot write a file to ${data.folder}`;
  if (mount !== undefined && isPersistent(mount))
    run.assumptions.add(`The claim of ${object.kind} ${object.metadata.name} keeps its data. That was not tried, because ${because}.`);
  else run.report({ type: 'untried', object, because });
  return false;
}

function succeeds(run: Run, pod: Pod, { placed, folder }: DataFolder, script: string): boolean {
  const query = { container: placed.container.name, command: ['sh', '-c', script, folder], stdout: 'true' };
  const request = { method: 'POST', path: `${run.pathOf(pod)}/exec`, query, user: ADMIN, canUpgrade: true } as const;
  let hasSucceeded = false;
  run.cluster.apply({ type: 'connect', session: run.cluster.inputs.length, request }, (output) => {
    hasSucceeded ||= valueAt(output, ['message', 'status', 'status']) === 'Success';
  });
  run.wait(1);
  return hasSucceeded;
}
