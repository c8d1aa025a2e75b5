// Finds the workloads that an edit may break although no link shows it. A program can compute the address that it
// calls, and may call it only when it starts, or after a long sleep.
import { isJobFinished } from '../../../api/batch/job/finished.ts';
import type { Job } from '../../../api/batch/job/types.ts';
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Service, ServicePort } from '../../../api/core/service/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { matchesLabels } from '../../../api/shared/selectors/selector.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import type { ImageDefinition } from '../../../components/node/images/image-definition.ts';
import type { Address } from '../../../manifests/application/addresses.ts';
import {
  baseName,
  type CommandLine,
  commandLinesOf,
  startLineOf,
} from '../../../manifests/application/hazards/reading/command-lines.ts';
import { imageOf } from '../../../manifests/application/hazards/reading/image-facts.ts';
import { filesOf, mountsOf } from '../../../manifests/application/hazards/reading/mounts.ts';
import { addressLink, allAddressesOf } from '../../../manifests/application/links/address-link.ts';
import { serviceHostOf } from '../../../manifests/application/links/service-host.ts';
import type { Surroundings } from '../../../manifests/application/surroundings.ts';
import { type PlacedContainer, type Workload, workloadOf } from '../../../manifests/application/workload.ts';
import type { EditedObject } from './applied-edit.ts';
import { userObjects } from './concerned.ts';

/** A debugging pod often runs nothing but these. */
const QUIET_PROGRAMS = ['sleep', 'tail', 'cat', 'echo', 'date', 'touch', 'true', ':', 'exit'];
const CLIENT_PROGRAMS = ['curl', 'wget', 'nc'];
/** In bash, a redirection to one of these opens a connection, whatever the program is. */
const SOCKET_FOLDERS = ['/dev/tcp/', '/dev/udp/'];
/** After an optional `--option=`. A path with a dot, such as `api/worker.py`, is taken for a file. */
const HOST_IN_ARGUMENT = /^(?:-[\w.-]+=)?([\w.-]+)(?:\/[^.]*)?$/;

/** If the edit takes a port from a Service: the keys of the workloads that name it, or run the user's own code. */
export function hiddenCallers(cluster: Cluster, edited: readonly EditedObject[]): readonly string[] {
  if (!edited.some(losesPort)) return [];
  const { around } = cluster.parts.application.at();
  return [...userObjects(cluster)].flatMap(([key, object]) => {
    const workload = hasEnded(object) ? undefined : workloadOf(object);
    if (workload === undefined) return [];
    const hasOwnCode = workload.containers.some((placed) => runsOwnCode(placed, workload, around));
    return hasOwnCode || namesChangedService(workload, edited, around) ? key : [];
  });
}

/** Whether the workload has an address of an edited Service that may mean a port which the edit has taken away. */
export function namesChangedService(
  workload: Workload,
  edited: readonly EditedObject[],
  around: Surroundings,
): boolean {
  const { namespace } = workload.object.metadata;
  return edited.filter(losesPort).some((change) => {
    const { metadata, spec } = change.after as Service;
    const isOwn = metadata.namespace === namespace && matchesLabels(spec.selector, workload.labels);
    // The clients of a headless Service connect to its pods, whichever ports it lists.
    if (isOwn || spec.clusterIP === 'None') return false;
    const lost = lostPorts(change).map(({ port }) => port);
    return uncheckedAddresses(workload, around).some(({ host, port }) => {
      const wants = serviceHostOf(host, namespace, around)?.wants;
      const isNamed = wants?.name === metadata.name && wants.namespace === metadata.namespace;
      return isNamed && (port === undefined || lost.includes(port));
    });
  });
}

/** A broken link has its own warning. Any argument may be a host too, as in `--upstream web` or `--url=web/health`. */
function uncheckedAddresses(workload: Workload, around: Surroundings): readonly Pick<Address, 'host' | 'port'>[] {
  const addresses = allAddressesOf(workload, around);
  const hosts = workload.containers.flatMap(argumentsOf).flatMap((text) => HOST_IN_ARGUMENT.exec(text)?.[1] ?? []);
  return [
    ...addresses.filter((address) => addressLink(workload, address, around)?.state !== 'broken'),
    ...hosts.map((host) => ({ host })),
  ];
}

function argumentsOf(placed: PlacedContainer): readonly string[] {
  const { words = [], hasProgram = false } = startLineOf(placed) ?? {};
  return words.slice(hasProgram ? 1 : 0).map(({ text }) => text);
}

function hasEnded(object: KubeObject): boolean {
  if (object.kind === 'Job') return isJobFinished(object as Job);
  return object.kind === 'Pod' && isPodTerminal(object as Pod);
}

export function losesPort(change: EditedObject): boolean {
  return lostPorts(change).length > 0;
}

function lostPorts({ before, after }: EditedObject): readonly ServicePort[] {
  if (before?.kind !== 'Service') return [];
  const [had, kept] = [(before as Service).spec.ports ?? [], (after as Service).spec.ports ?? []];
  return had.filter((old) => !kept.some(({ port, protocol }) => port === old.port && protocol === old.protocol));
}

/** The code may be in a built image, on a command line, or in a mounted script that the image's entry point runs. */
function runsOwnCode(placed: PlacedContainer, workload: Workload, around: Surroundings): boolean {
  const { definition, traits } = imageOf(placed.container, around);
  if (traits?.built !== undefined) return true;
  const files = mountsOf(placed, workload).flatMap((mount) => [...(filesOf(mount, workload, around)?.keys() ?? [])]);
  return commandLinesOf(placed).some((line) => mayCall(line, definition)) || files.some((name) => name.endsWith('.sh'));
}

function mayCall(
  { use, shell, hasProgram, script, statements, words }: CommandLine,
  image: ImageDefinition | undefined,
): boolean {
  if (words.some(({ text }) => SOCKET_FOLDERS.some((folder) => text.includes(folder)))) return true;
  if (script?.targets.some(mayBecomeSocket)) return true;
  const programs = statements?.flatMap((statement) => statement.words.slice(0, 1).map(baseName));
  const isQuiet = programs?.every((program) => QUIET_PROGRAMS.includes(program)) === true;
  if (isQuiet || shell?.operands.length === 0) return false;
  if (shell !== undefined) return true;
  if (use !== 'start') return CLIENT_PROGRAMS.includes(programs?.[0] ?? '');
  if (image === undefined) return false;
  const isClient = CLIENT_PROGRAMS.includes(image.server?.[0] ?? '');
  return isClient || hasProgram || image.args === 'command' || image.entrypoint !== undefined;
}

/** Whether the target of a redirection may expand to a socket's path. Only its start is certain. */
function mayBecomeSocket(target: string): boolean {
  const [start = ''] = target.split(/[$`{]/);
  return SOCKET_FOLDERS.some((folder) => start.startsWith(folder) || (start !== target && folder.startsWith(start)));
}
