// Finds the workloads that an edit may break although no link shows it. A script can compute the address that it calls,
// and may call it only when it starts, or after a long sleep.
import type { Service } from '../../../api/core/service/types.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { isShellName } from '../../../manifests/application/hazards/reading/command-lines.ts';
import { type PlacedContainer, workloadOf } from '../../../manifests/application/workload.ts';
import type { EditedObject } from './applied-edit.ts';
import { userObjects } from './concerned.ts';

/** The keys of the workloads whose command is a shell or a script, if the edit takes a port from a Service. */
export function hiddenCallers(cluster: Cluster, edited: readonly EditedObject[]): readonly string[] {
  if (!edited.some(losesPort)) return [];
  return [...userObjects(cluster)].flatMap(([key, object]) =>
    workloadOf(object)?.containers.some(runsScript) ? key : [],
  );
}

function losesPort({ before, after }: EditedObject): boolean {
  if (before?.kind !== 'Service') return false;
  const kept = new Set((after as Service).spec.ports?.map(({ port }) => port));
  return (before as Service).spec.ports?.some(({ port }) => !kept.has(port)) === true;
}

function runsScript({ container: { command = [], args = [] } }: PlacedContainer): boolean {
  const [program = ''] = [...command, ...args];
  return isShellName(program) || program.endsWith('.sh');
}
