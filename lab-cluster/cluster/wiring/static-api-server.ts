// Connects an API server in a static pod as its flags say: to its members of etcd, and to its clients.
import type { Machine } from '../../base/sim/machine.ts';
import type { Sim } from '../../base/sim/sim.ts';
import type { Server } from '../../components/apiserver/server-state.ts';
import type { ApiServerOptions } from '../../components/apiserver/server.ts';
import { announceServing } from '../../components/client/credentials/handshake.ts';
import { reportProblem } from '../../components/client/settings/component-problems.ts';
import {
  announcedEtcd,
  type EtcdDial,
  etcdDialProblem,
  etcdUrlOf,
} from '../../components/control-plane/running/etcd-connection.ts';
import { isInstalledAs } from '../../components/control-plane/running/program-files.ts';
import { dateMsOf, klogLine } from '../../components/control-plane/running/program-log.ts';
import type { ApiServerStart } from '../../components/control-plane/running/start-types.ts';
import { API_PORT } from '../../components/kubeadm/installed/cluster-configuration.ts';
import type { ComponentContainer } from '../../components/node/runtime/component-types.ts';
import { type Machines, memberName } from './machines.ts';
import { readStart, refuseStart, STATIC_PROGRAMS } from './static-pod-start.ts';

/** Starts the server. `route` takes the address of a member. */
type Run = (
  options: Pick<ApiServerOptions, 'settings' | 'isOpenTo' | 'release'>,
  etcd: Pick<ApiServerOptions['etcd'], 'addresses' | 'route'>,
) => Server;

/** How long a starting server waits for etcd. */
const ETCD_WAIT_US = 20_000_000;
const RELOAD_US = 60_000_000;
/** The result of a connection to etcd is used for this long. */
const CHECK_MS = 10_000;

export function runStaticApiServer(sim: Sim, machines: Machines, container: ComponentContainer, run: Run): void {
  const start = readStart(sim, machines, container, STATIC_PROGRAMS.apiServer);
  if (start === undefined) return;
  const { settings, certificate, clientAuthorities, sockets, reloadEncryption } = start;
  const dials = dialsOf(sim.machine, machines, start);
  const problemOf = dialChecker(sim, container, dials);
  const addresses = [...dials.keys()];
  if (addresses.every((address) => problemOf(address) !== undefined))
    return waitForEtcd(sim, container, problemOf(addresses[0] ?? ''));
  const [{ address, port } = { address: '', port: API_PORT }] = sockets;
  announceServing(sim.machine, {
    port,
    ...(!isInstalledAs(certificate, 'pki/apiserver.crt') && { certificate: () => certificate?.text() ?? '' }),
    ...(!isInstalledAs(clientAuthorities, 'pki/ca.crt') && {
      clientAuthorities: () => clientAuthorities?.text() ?? '',
    }),
  });
  const isLocal = address.startsWith('127.') || address === '::1';
  const isOpenTo = (client: Machine): boolean =>
    isLocal ? client === sim.machine : client !== machines.loadBalancer && client !== machines.laptop;
  const isUsual = !isLocal && port === API_PORT;
  if (!isUsual)
    reportProblem(sim, {
      state: 'refuses its usual clients',
      problem: `it listens on ${address}:${port}, and they call ${sim.machine.address}:${API_PORT}`,
    });
  const route = (member: string): string => (problemOf(member) === undefined ? member : 'nowhere:0');
  const server = run(
    { settings, release: container.imageTag, isOpenTo: isUsual ? undefined : isOpenTo },
    { addresses, route },
  );
  const reload = (): void => {
    server.encryption.rules = reloadEncryption?.() ?? server.encryption.rules;
    sim.clock.after(RELOAD_US, true, reload);
  };
  if (reloadEncryption !== undefined) sim.clock.after(RELOAD_US, true, reload);
}

/** By the address on the simulated network. Servers without a member of their own each begin with another one. */
function dialsOf(
  from: Machine,
  { etcd, controlPlanes }: Machines,
  { etcdServers, etcdKeys: keys }: ApiServerStart,
): ReadonlyMap<string, EtcdDial> {
  const first = etcd.includes(from) ? 0 : Math.max(0, controlPlanes.indexOf(from)) % etcdServers.length;
  return new Map(
    [...etcdServers.slice(first), ...etcdServers.slice(0, first)].map((text) => {
      const url = etcdUrlOf(text);
      const to = etcd.find((machine) =>
        url.host.startsWith('127.') ? machine === from : [machine.address, machine.name].includes(url.host),
      );
      return [`${to === undefined ? url.host : memberName(to)}:${url.port}`, { from, to, url, keys }];
    }),
  );
}

/** The function logs a problem when it is new. */
function dialChecker(
  sim: Sim,
  { print }: ComponentContainer,
  dials: ReadonlyMap<string, EtcdDial>,
): (address: string) => string | undefined {
  const known = new Map<
    string,
    { readonly dateMs: number; readonly serving: unknown; readonly problem: string | undefined }
  >();
  return (address) => {
    const [dateMs, last, dial] = [dateMsOf(sim), known.get(address), dials.get(address)];
    const serving = dial?.to && announcedEtcd(dial.to);
    if (dial === undefined || (last !== undefined && last.serving === serving && dateMs < last.dateMs + CHECK_MS))
      return last?.problem;
    const problem = etcdDialProblem(dial, dateMs);
    known.set(address, { dateMs, serving, problem });
    if (problem === last?.problem) return problem;
    if (dials.size === 1)
      reportProblem(sim, problem === undefined ? undefined : { state: 'cannot reach etcd', problem });
    const target = `{Addr: "${dial.url.host}:${dial.url.port}", ServerName: "${dial.url.host}:${dial.url.port}", }`;
    const line = `[core] grpc: addrConn.createTransport failed to connect to ${target}. Err: connection error: desc = "${problem}"`;
    if (problem !== undefined) print(klogLine(sim, 'W', 'logging.go:55', line));
    return problem;
  };
}

function waitForEtcd(sim: Sim, container: ComponentContainer, cause: string | undefined): void {
  const problem = `it cannot reach etcd: ${cause}`;
  reportProblem(sim, { state: 'does not start', problem });
  container.listen([]);
  sim.clock.after(ETCD_WAIT_US, true, () => {
    const line = klogLine(
      sim,
      'F',
      'instance.go:232',
      'Error creating leases: error creating storage factory: context deadline exceeded',
    );
    refuseStart(sim, container, { lines: [line], exitCode: 255, problem });
  });
}
