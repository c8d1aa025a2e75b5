// Follows the TCP ports of a Service to the running pods.
import type { Endpoints } from '../../../api/core/endpoints/kind.ts';
import type { Service } from '../../../api/core/service/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import type { Workload } from '../../../manifests/application/workload.ts';
import { isPortOpen } from '../../../components/node/runtime/pod-ports.ts';
import type { RehearsalRun } from './rehearsal-run.ts';
import { serverOf } from './workloads.ts';

export interface ReachedPort {
  /** In `spec.ports`. */
  readonly index: number;
  readonly name: string;
  readonly port: number;
  /** The port of the pods. Undefined if no ready pod listens there. */
  readonly target: number | undefined;
}

/** A port with such a name has no users whose requests count. */
export function isForMonitoring(name = ''): boolean {
  return /probe|pprof|monitor|telemetry|exporter|\b(?:(?:https?)?metrics?|health(?:z|check)?|prom(?:etheus)?|jmx|debug|live(?:z|ness)|read(?:yz?|iness))\b/.test(
    name,
  );
}

/** Empty for a headless Service, whose ports are often placeholders. */
export function reachedPorts({ store, cluster }: RehearsalRun, service: Service): readonly ReachedPort[] {
  if (service.spec.clusterIP === 'None') return [];
  const { machines, kubectl } = cluster.parts;
  const subsets = (store.objectAt(`endpoints/${keyOf(service)}`) as Endpoints | undefined)?.subsets ?? [];
  const isOpen = (node: string | undefined, ip: string, port: number): boolean =>
    machines.workers.some(
      (machine) => machine.name === node && isPortOpen({ machine, clock: kubectl.sim.clock }, ip, port),
    );
  return (service.spec.ports ?? []).flatMap(({ name = '', port, protocol = 'TCP' }, index) => {
    const [open] = subsets.flatMap(({ addresses = [], ports = [] }) =>
      ports.filter(
        (each) => (each.name ?? '') === name && addresses.some(({ nodeName, ip }) => isOpen(nodeName, ip, each.port)),
      ),
    );
    return protocol === 'TCP' ? [{ index, name, port, target: open?.port }] : [];
  });
}

/**
 * One port for each container that the first port does not reach. Simplified: a container opens and closes all its
 * ports together.
 */
export function portsOfOtherContainers(run: RehearsalRun, service: Service, workload: Workload): readonly number[] {
  const [first, ...others] = reachedPorts(run, service);
  const servers = new Set([serverOf(workload, first?.target ?? 0)]);
  return others.flatMap(({ name, port, target }) => {
    if (target === undefined || isForMonitoring(name) || servers.has(serverOf(workload, target))) return [];
    servers.add(serverOf(workload, target));
    return [port];
  });
}
