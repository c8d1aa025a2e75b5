// Finds the workloads that an edit may break although no link shows it. A program can compute the address that it
// calls, and may call it only when it starts, or after a long sleep.
import type { Service } from '../../../api/core/service/types.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { commandLinesOf } from '../../../manifests/application/hazards/reading/command-lines.ts';
import { imageOf } from '../../../manifests/application/hazards/reading/image-facts.ts';
import { filesOf, mountsOf } from '../../../manifests/application/hazards/reading/mounts.ts';
import type { Surroundings } from '../../../manifests/application/surroundings.ts';
import { type PlacedContainer, type Workload, workloadOf } from '../../../manifests/application/workload.ts';
import type { EditedObject } from './applied-edit.ts';
import { userObjects } from './concerned.ts';

/** The keys of the workloads that run the user's own code, if the edit takes a port from a Service. */
export function hiddenCallers(cluster: Cluster, edited: readonly EditedObject[]): readonly string[] {
  if (!edited.some(losesPort)) return [];
  const { around } = cluster.parts.application.at();
  return [...userObjects(cluster)].flatMap(([key, object]) => {
    const workload = workloadOf(object);
    return workload?.containers.some((placed) => runsOwnCode(placed, workload, around)) ? key : [];
  });
}

function losesPort({ before, after }: EditedObject): boolean {
  if (before?.kind !== 'Service') return false;
  const kept = new Set((after as Service).spec.ports?.map(({ port }) => port));
  return (before as Service).spec.ports?.some(({ port }) => !kept.has(port)) === true;
}

/** The code may be in a built image, on a command line, or in a mounted script that the image's entry point runs. */
function runsOwnCode(placed: PlacedContainer, workload: Workload, around: Surroundings): boolean {
  const { definition, traits } = imageOf(placed.container, around);
  if (traits?.built !== undefined) return true;
  const hasOwnCommand = commandLinesOf(placed).some(({ use, shell, hasProgram }) => {
    const replacesProgram = definition !== undefined && (hasProgram || definition.args === 'command');
    return shell !== undefined || (use === 'start' && replacesProgram);
  });
  const files = mountsOf(placed, workload).flatMap((mount) => [...(filesOf(mount, workload, around)?.keys() ?? [])]);
  return hasOwnCommand || files.some((name) => name.endsWith('.sh'));
}
