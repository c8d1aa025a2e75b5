// Reports what the requests of a scenario could not show: workloads without requests, closed ports, and hooks that may
// not exist.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { Service } from '../../../api/core/service/types.ts';
import { fixedPortsOf, imageOf } from '../../../manifests/application/hazards/reading/image-facts.ts';
import { mountAt, mountsOf } from '../../../manifests/application/hazards/reading/mounts.ts';
import type { PlacedContainer, Workload } from '../../../manifests/application/workload.ts';
import { isShell } from '../../../components/node/runtime/entry-point.ts';
import { possibleCommands } from '../../../components/node/runtime/image-files.ts';
import type { RehearsalRun } from './rehearsal-run.ts';
import { isForMonitoring, reachedPorts } from './service-ports.ts';
import { clientServicesOf } from './traffic.ts';

const DISTRIBUTION = /alpine|busybox|debian|ubuntu|bullseye|bookworm|trixie/;
const WITHOUT_BASH = /alpine|busybox/;
/** Such images name their distribution, but leave out its shell. */
const STRIPPED = /chisel|hardened|\bdhi\b/;

/** Runs after the scenario, so that an upgrade is judged by its new version. */
export function reportGaps(run: RehearsalRun): void {
  for (const workload of run.workloads) {
    const services = clientServicesOf(run, workload);
    for (const service of services) reportClosedPorts(run, service);
    // The start is judged by the pods alone.
    if (run.disturbance === 'none') continue;
    if (services.length === 0 || !run.hasSentRequests) reportUnasked(run, workload);
    else if (run.disturbance !== 'power-loss') reportAssumedHooks(run, workload);
  }
}

/** The first port has had requests. */
function reportClosedPorts(run: RehearsalRun, service: Service): void {
  const closed = (): readonly number[] =>
    reachedPorts(run, service)
      .slice(1)
      .flatMap(({ index, target }) => (target === undefined ? [index] : []));
  if (closed().length === 0) return;
  run.waitForPrograms();
  for (const index of closed()) {
    const link = run.application.linksOf(service).find(({ path }) => path[1] === 'ports' && path[2] === index);
    // A real program opens the ports that its pod declares, even if its image file omits them.
    if (link !== undefined && link.state !== 'whole') run.report({ type: 'closed-port', object: service, link });
    else
      run.assumptions.add(
        `The real pods of Service ${service.metadata.name} answer at its port ${service.spec.ports?.[index]?.port}. The simulated ones did not.`,
      );
  }
}

/**
 * A worker beside a judged tier needs no requests. A workload with a port has clients, so its Service is probably in
 * another file.
 */
function reportUnasked(run: RehearsalRun, { object, containers }: Workload): void {
  // A Service that has failed has its own finding.
  if (run.failed.size > 0) return;
  const [port] = containers.flatMap(({ container, role }) => (role === 'main' ? clientPortsOf(run, container) : []));
  if (!run.hasSentRequests || port !== undefined)
    run.report({ type: 'unasked', object, port: run.hasSentRequests ? port : undefined });
}

/** A known server opens its ports, even if its container declares none. */
function clientPortsOf(run: RehearsalRun, container: Container): readonly number[] {
  const { ports = [] } = container;
  if (ports.length === 0) return fixedPortsOf(container, run.application.around) ?? [];
  return ports.filter(({ name }) => !isForMonitoring(name)).map(({ containerPort }) => containerPort);
}

/** A server may need its neighbours to answer, so the hooks of all containers count. */
function reportAssumedHooks(run: RehearsalRun, workload: Workload): void {
  for (const placed of workload.containers)
    if (hasAssumedSleep(run, workload, placed)) run.report({ type: 'assumed-hook', object: workload.object, placed });
}

/** The simulation gives an image of unknown contents every command, so its hook always sleeps here. */
function hasAssumedSleep(run: RehearsalRun, workload: Workload, placed: PlacedContainer): boolean {
  const { lifecycle, command = [] } = placed.container;
  const words = lifecycle?.preStop?.exec?.command ?? [];
  const [program = ''] = words;
  if (!words.some((word) => /\bsleep\b/.test(word))) return false;
  const { name, tag, traits, definition } = imageOf(placed.container, run.application.around);
  // A hook that is known to be missing has failed in the run.
  if (traits?.contents !== 'any' || possibleCommands(traits, [program]).length === 0) return false;
  const isOwn = run.setup.images.some(({ repository }) => repository === definition?.repository);
  const isOfficial = definition !== undefined && !isOwn && !name.includes('/');
  const needsBash = words.some((word) => /\bbash\b/.test(word));
  const isOrdinary = needsBash ? isOfficial && !WITHOUT_BASH.test(tag) : isOfficial || DISTRIBUTION.test(tag);
  const [start = ''] = command;
  const hasShell =
    (isShell(start) && (!needsBash || start.endsWith('bash'))) ||
    (isOrdinary && !STRIPPED.test(placed.container.image ?? ''));
  return !hasShell && !traits.tools.includes(program) && mountAt(program, mountsOf(placed, workload)) === undefined;
}
