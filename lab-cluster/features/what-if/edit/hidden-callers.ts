// Finds the workloads that an edit may break although no link shows it. A program can compute the address that it
// calls, and may call it only when it starts, or after a long sleep.
import { isJobFinished } from '../../../api/batch/job/finished.ts';
import type { Job } from '../../../api/batch/job/types.ts';
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Service } from '../../../api/core/service/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { matchesLabels } from '../../../api/shared/selectors/selector.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import type { ImageDefinition } from '../../../components/node/images/image-definition.ts';
import {
  baseName,
  type CommandLine,
  commandLinesOf,
  startLineOf,
} from '../../../manifests/application/hazards/reading/command-lines.ts';
import { imageOf } from '../../../manifests/application/hazards/reading/image-facts.ts';
import { filesOf, mountsOf } from '../../../manifests/application/hazards/reading/mounts.ts';
import { allAddressesOf } from '../../../manifests/application/links/address-link.ts';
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

/**
 * Whether the workload names a Service that has lost a port, and leaves the choice of the port to its program. A link
 * already checks a port that the address includes.
 */
export function namesChangedService(
  workload: Workload,
  edited: readonly EditedObject[],
  around: Surroundings,
): boolean {
  const { namespace } = workload.object.metadata;
  const isOwn = ({ metadata, spec }: Service): boolean =>
    metadata.namespace === namespace && matchesLabels(spec.selector, workload.labels);
  const services = edited.filter(losesPort).map(({ after }) => after as Service);
  const others = services.filter((service) => !isOwn(service));
  if (others.length === 0) return false;
  return hostsWithoutPort(workload, around).some((host) => {
    const wants = serviceHostOf(host, namespace, around)?.wants;
    return others.some(({ metadata }) => metadata.name === wants?.name && metadata.namespace === wants.namespace);
  });
}

/** Any argument may be a host, as in `--upstream web` or `--url=web/health`. */
function hostsWithoutPort(workload: Workload, around: Surroundings): readonly string[] {
  const addresses = allAddressesOf(workload, around).filter(({ port }) => port === undefined);
  const words = workload.containers.flatMap((placed) => startLineOf(placed)?.words ?? []);
  return [
    ...addresses.map(({ host }) => host),
    ...words.flatMap(({ text }) => /^(?:-[\w.-]+=)?([\w.-]+)(?:\/|$)/.exec(text)?.[1] ?? []),
  ];
}

function hasEnded(object: KubeObject): boolean {
  if (object.kind === 'Job') return isJobFinished(object as Job);
  return object.kind === 'Pod' && isPodTerminal(object as Pod);
}

export function losesPort({ before, after }: EditedObject): boolean {
  if (before?.kind !== 'Service') return false;
  const kept = portsOf(after as Service);
  return portsOf(before as Service).some((port) => !kept.includes(port));
}

function portsOf({ spec }: Service): readonly string[] {
  return (spec.ports ?? []).map(({ port, protocol }) => `${port}/${protocol}`);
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
