// Writes a file into a data folder of one pod, and looks for it in another.
import type { Pod } from '../../../api/core/pod/types.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { Workload } from '../../../manifests/application/workload.ts';
import { ADMIN } from '../../../cluster/inputs/kubectl-process.ts';
import { isOnClaim } from './data-folders.ts';
import type { RehearsalRun } from './rehearsal-run.ts';
import type { DataFolder } from './symptom.ts';
import { obstacleText } from './obstacles.ts';

const WRITE = 'mkdir -p "$0" && echo kept > "$0/$1"';
const READ = 'test -s "$0/$1"';

/**
 * Returns the name of the file, which no other marker has. Undefined if the container has no shell, or may not write
 * there.
 */
export function writeMarker(run: RehearsalRun, workload: Workload, pod: Pod, data: DataFolder): string | undefined {
  const marker = `.kubelab-rehearsal-${run.cluster.inputs.length}`;
  if (succeeds(run, pod, data, WRITE, marker)) return marker;
  const { object } = workload;
  const obstacle = { name: 'unwritable', container: data.placed.container.name, folder: data.folder } as const;
  if (isOnClaim(data, workload))
    run.assumptions.add(
      `The claim of ${object.kind} ${object.metadata.name} keeps its data. That was not tried, because ${obstacleText(obstacle)}.`,
    );
  else run.report({ type: 'untried', object, obstacle });
  return undefined;
}

export function hasMarker(run: RehearsalRun, pod: Pod, data: DataFolder, marker: string): boolean {
  return succeeds(run, pod, data, READ, marker);
}

export function hasShell(run: RehearsalRun, pod: Pod, data: DataFolder): boolean {
  return succeeds(run, pod, data, 'true');
}

function succeeds(run: RehearsalRun, pod: Pod, { placed, folder }: DataFolder, script: string, file = ''): boolean {
  const query = { container: placed.container.name, command: ['sh', '-c', script, folder, file], stdout: 'true' };
  const request = { method: 'POST', path: `${run.pathOf(pod)}/exec`, query, user: ADMIN, canUpgrade: true } as const;
  let hasSucceeded = false;
  run.cluster.apply({ type: 'connect', session: run.cluster.inputs.length, request }, (output) => {
    hasSucceeded ||= valueAt(output, ['message', 'status', 'status']) === 'Success';
  });
  run.wait(1);
  return hasSucceeded;
}
