// The TCP ports on which the services and the pods of a machine's own network listen, as `ss` shows them.
// Simplified: most of them are no sockets to which a program could connect.
import { type Machine, slot } from '../../../base/sim/machine.ts';
import type { Sim } from '../../../base/sim/sim.ts';
import type { SocketFacts } from '../../../unix/network.ts';
import { type ContainerRecord, containersAt, doingAt } from '../runtime/container-table.ts';
import { systemdOf } from '../systemd/manager.ts';
import { SYSTEM_SERVICES } from '../systemd/system-services.ts';
import { pidOf } from './pids.ts';

export interface Listener {
  /** `0.0.0.0` for all addresses. */
  readonly host: string;
  readonly port: number;
  readonly pid: number;
}

type Address = Omit<Listener, 'pid'>;

const ANY = '0.0.0.0';
const LOCAL = '127.0.0.1';
const PROXY_PORTS: readonly Address[] = [
  { host: LOCAL, port: 10_249 },
  { host: ANY, port: 10_256 },
];

/** A daemon calls this when it has read its settings. The ports close with its process. */
export function announcePorts(sim: Sim, unit: string, addresses: readonly Address[]): void {
  announced(sim.machine).set(unit, { sim, addresses });
}

export function listenersOf(machine: Machine): readonly Listener[] {
  const systemd = systemdOf(machine);
  if (systemd === undefined) return [];
  const ofDaemons = [...announced(machine)].flatMap(([unit, { sim, addresses }]) =>
    sim.isAlive() ? addresses.map((address) => ({ ...address, pid: systemd.service(unit).main?.pid ?? 0 })) : [],
  );
  const ofPods = containersAt(machine, machine.address)
    .filter((container) => doingAt(container, systemd.sim.clock.nowUs) !== undefined)
    .flatMap((container) =>
      addressesOf(container).map((address) => ({ ...address, pid: pidOf(machine, container.id) })),
    );
  return [{ host: ANY, port: 22, pid: SYSTEM_SERVICES.get('ssh')?.pid ?? 0 }, ...ofDaemons, ...ofPods];
}

/**
 * Adds the listeners to the sockets that processes have opened. Those know the numbers of their processes only inside a
 * container.
 */
export function withListeners(machine: Machine, sockets: readonly SocketFacts[]): readonly SocketFacts[] {
  const listeners = listenersOf(machine);
  const isListed = ({ state, local }: SocketFacts): boolean =>
    state === 'LISTEN' && listeners.some(({ port }) => local.endsWith(`:${port}`));
  return [
    ...listeners.map(
      ({ host, port, pid }) => ({ state: 'LISTEN', local: `${host}:${port}`, remote: `${ANY}:*`, pid }) as const,
    ),
    ...sockets.filter((socket) => !isListed(socket)),
  ];
}

function announced({ kernel }: Machine): Map<string, { readonly sim: Sim; readonly addresses: readonly Address[] }> {
  return slot(kernel, 'announcedPorts', () => new Map());
}

function addressesOf({ definition, program }: ContainerRecord): readonly Address[] {
  if (program.sockets !== undefined) return program.sockets.map(({ address, port }) => ({ host: address, port }));
  if (definition.component === 'kube-proxy') return PROXY_PORTS;
  return program.ports.map((port) => ({ host: program.loopbackPorts?.includes(port) === true ? LOCAL : ANY, port }));
}
