// The programs of the control plane. A provider runs them as services of its machine, kubeadm in static pods.
import { releaseOf } from '../../api/shared/releases/process-release.ts';
import { etcdVersionOf } from '../../api/shared/releases/release.ts';
import type { Addon } from '../../components/addons/addon.ts';
import type { AuditLog } from '../../components/apiserver/audit/audit-record.ts';
import { type ApiServerOptions, startApiServer } from '../../components/apiserver/server.ts';
import type { Server } from '../../components/apiserver/server-state.ts';
import { stampResourceVersion } from '../../components/apiserver/storage/storage.ts';
import type { Contest } from '../../components/client/leader-election.ts';
import { API_ADDRESS, createNetTransport } from '../../components/client/net-transport.ts';
import { storageObjects } from '../../components/cloud/csi/disk-driver.ts';
import { apiConnection } from '../../components/control-plane/running/api-connection.ts';
import { announceControllers } from '../../components/control-plane/running/chosen-controllers.ts';
import { announceEtcd, ETCD_PORT } from '../../components/control-plane/running/etcd-connection.ts';
import { etcdLine } from '../../components/control-plane/running/program-log.ts';
import { startControllerManager } from '../../components/controllers/manager.ts';
import { VERSION_SLOT } from '../../components/etcd/api.ts';
import { startEtcdMember } from '../../components/etcd/member.ts';
import { backendAddress, LOAD_BALANCER, startLoadBalancer } from '../../components/network/api-load-balancer.ts';
import { serveApiPort } from '../../components/network/api-port.ts';
import type { ComponentContainer } from '../../components/node/runtime/component-types.ts';
import { startScheduler } from '../../components/scheduler/scheduler.ts';
import type { Machine } from '../../base/sim/machine.ts';
import type { Context, Sim } from '../../base/sim/sim.ts';
import { finished } from '../../base/sim/task.ts';
import { createAuthority } from '../../base/x509/authority.ts';
import { dialOf } from './api-dial.ts';
import { outboundOf } from './api-outbound.ts';
import { type ChosenParts, isChosen } from './chosen-parts.ts';
import type { NetworkSources } from './cluster-network.ts';
import type { ComputerCalls } from '../inputs/computer-calls.ts';
import { flagOf, openDataFolder } from './etcd-folder.ts';
import { instanceName, JOINS_ETCD, type Machines, memberName } from './machines.ts';
import { schedulerConfiguration } from './scheduler-configuration.ts';
import { runStaticApiServer } from './static-api-server.ts';
import { readStart, refuseStart, STATIC_PROGRAMS } from './static-pod-start.ts';

export const API_SERVER = 'kube-apiserver';
/** The process that adds and removes control-plane nodes. */
export const INSTALLER = 'kubeadm';

/** Process → the API server whose program has started in it, for reads while the cluster is paused. */
export type ApiServers = Map<string, Server>;

export interface Signing {
  readonly signerSeed: number;
  readonly keySecret?: string;
  readonly rootCertificate?: string;
}

export interface ControlPlaneOptions {
  readonly addons: readonly Addon[];
  readonly servers: ApiServers;
  readonly audit: AuditLog;
  readonly computerCalls: ComputerCalls;
  readonly signing: Signing;
  readonly compactionIntervalUs: number;
  readonly etcdHistoryLimit: number | undefined;
  readonly etcdQuotaBytes: number | undefined;
  readonly podLimit: number | undefined;
  readonly chosenParts: ChosenParts | undefined;
  readonly contest: Contest;
  readonly hasCloud: boolean;
  /** Starts the member on a machine that was added. */
  readonly startMember: (machine: Machine, cause: Context) => void;
}

export interface ControlPlaneProgram {
  readonly process: string;
  /** Called when the process begins. It needs some time before it runs the program. */
  readonly begin?: () => void;
  /** `container`: only in a static pod. */
  readonly run: (sim: Sim, container?: ComponentContainer) => void;
}

/** The programs of one machine. */
export type ControlPlanePrograms = Readonly<
  Partial<Record<'etcd' | 'kube-apiserver' | 'kube-controller-manager' | 'kube-scheduler', ControlPlaneProgram>>
>;

export function controlPlanePrograms(
  sources: NetworkSources,
  machine: Machine,
  options: ControlPlaneOptions,
): ControlPlanePrograms {
  const { machines } = sources;
  const all = {
    ...(machines.etcd.includes(machine) && { etcd: etcdProgram(machines, machine, options) }),
    ...(machines.controlPlanes.includes(machine) && kubernetesPrograms(sources, machine, options)),
  };
  return Object.fromEntries(Object.entries(all).filter(([program]) => isChosen(options.chosenParts, program)));
}

function etcdProgram(machines: Machines, machine: Machine, options: ControlPlaneOptions): ControlPlaneProgram {
  const { etcdQuotaBytes: quotaBytes, etcdHistoryLimit: historyLimit } = options;
  return {
    process: memberName(machine),
    run: (sim, container) => {
      const start = container && readStart(sim, machines, container, STATIC_PROGRAMS.etcd);
      if (container !== undefined && start === undefined) return;
      const problem = container && openDataFolder(sim, machines, container);
      if (container !== undefined && problem !== undefined) {
        return refuseStart(sim, container, {
          lines: [etcdLine(sim, 'fatal', 'cannot use the data directory', problem)],
          exitCode: 1,
          problem,
        });
      }
      sim.memory.set(
        VERSION_SLOT,
        /\d+\.\d+\.\d+/.exec(container?.imageTag ?? '')?.[0] ?? etcdVersionOf(releaseOf(sim)),
      );
      if (start !== undefined) announceEtcd(machine, start.serving);
      // Simplified: a member has one port for its clients.
      const ports = start?.serving.urls.map(({ port }) => port) ?? [ETCD_PORT];
      const flagBytes = Number(container && flagOf(container, 'quota-backend-bytes'));
      startEtcdMember(sim, {
        address: ports.includes(ETCD_PORT) ? memberAddress(machine) : `${memberName(machine)}:${ports[0]}`,
        quotaBytes: flagBytes > 0 ? flagBytes : quotaBytes,
        stamp: stampResourceVersion,
        ...(historyLimit !== undefined && { historyLimit }),
        initialCluster: machines.etcd.map(memberName),
        joins: machine.disk.has(JOINS_ETCD),
        replacesData: container === undefined,
        provide: (name, ctx) => {
          const added = addMemberMachine(machines, name);
          if (added !== undefined) options.startMember(added, ctx);
        },
        ...(container && { print: (line) => container.print(line) }),
      });
    },
  };
}

/**
 * Returns the new machine for a member, if the members have machines of their own and the name is one of `etcd-0` to
 * `etcd-9`.
 * Simplified: an administrator installs that machine.
 */
export function addMemberMachine(machines: Machines, name: string): Machine | undefined {
  const { etcd, controlPlanes } = machines;
  if (!/^etcd-\d$/.test(name) || etcd.some((machine) => machine.name === name || controlPlanes.includes(machine)))
    return undefined;
  const machine = machines.addEtcd(name);
  machine.disk.set(JOINS_ETCD, true);
  return machine;
}

export function memberAddress(machine: Machine): string {
  return `${memberName(machine)}:2379`;
}

/** As with kubeadm, the controller manager and the scheduler use the API server of their own machine. */
function kubernetesPrograms(
  sources: NetworkSources,
  machine: Machine,
  options: ControlPlaneOptions,
): ControlPlanePrograms {
  const { kernel, machines } = sources;
  const { addons, servers, audit, signing, compactionIntervalUs, contest, hasCloud, chosenParts } = options;
  const process = instanceName(machines, API_SERVER, machine);
  const hasPeers = machines.loadBalancer !== undefined || machines.isBare;
  const address = process === API_SERVER ? API_ADDRESS : backendAddress(process);
  const serve = (
    sim: Sim,
    flags: Partial<ApiServerOptions>,
    etcd: Omit<ApiServerOptions['etcd'], 'isReplicated'>,
  ): Server => {
    const server = startApiServer(sim, {
      ...flags,
      address,
      etcd: { ...etcd, isReplicated: hasPeers || machines.etcd.length > 1 },
      hasPeers,
      audit,
      compactionIntervalUs,
      podLimit: options.podLimit,
      outbound: outboundOf(kernel, sim),
      dial: dialOf(sources, sim, options.computerCalls),
      clientAuthority: () =>
        chosenParts?.clientAuthority ??
        signing.rootCertificate ??
        createAuthority(signing.keySecret ?? signing.signerSeed).certificate,
      keySecret: signing.keySecret,
      providerObjects: hasCloud ? storageObjects : [],
      addons: machine === machines.controlPlane ? addons : [],
    });
    servers.set(process, server);
    serveApiPort(sim, createNetTransport(sim, address));
    return server;
  };
  return {
    'kube-apiserver': {
      process,
      begin: () => void servers.delete(process),
      run(sim, container) {
        if (container === undefined)
          serve(sim, { settings: chosenParts?.settings }, { addresses: etcdServersOf(machines, machine) });
        else runStaticApiServer(sim, machines, container, (flags, etcd) => serve(sim, flags, etcd));
      },
    },
    'kube-controller-manager': managerProgram(machines, machine, address, options),
    'kube-scheduler': {
      process: instanceName(machines, 'kube-scheduler', machine),
      run(sim, container) {
        const start = container && readStart(sim, machines, container, STATIC_PROGRAMS.scheduler);
        if (container !== undefined && start === undefined) return;
        const transport =
          container && start
            ? apiConnection(sim, address, start.client, container.print)
            : createNetTransport(sim, address);
        const text = start?.configuration;
        startScheduler(sim, {
          transport,
          contest,
          configuration: () => (text === undefined ? schedulerConfiguration(sim) : finished(text)),
        });
      },
    },
  };
}

function managerProgram(
  machines: Machines,
  machine: Machine,
  address: string,
  options: ControlPlaneOptions,
): ControlPlaneProgram {
  const { signing, contest, chosenParts } = options;
  return {
    process: instanceName(machines, 'kube-controller-manager', machine),
    run(sim, container) {
      if (container === undefined)
        return startControllerManager(sim, {
          ...signing,
          transport: createNetTransport(sim, address),
          contest,
          controllers: chosenParts?.controllers,
        });
      const start = readStart(sim, machines, container, STATIC_PROGRAMS.controllerManager);
      if (start === undefined) return;
      const { client, controllers, podRanges, rootCertificate } = start;
      announceControllers(machine, controllers);
      startControllerManager(sim, {
        ...signing,
        transport: apiConnection(sim, address, client, container.print),
        contest,
        controllers,
        podRanges,
        ...(rootCertificate !== undefined && { rootCertificate }),
      });
    },
  };
}

/** An API server beside a member uses only that one. The others each begin with another member. */
function etcdServersOf({ etcd, controlPlanes }: Machines, machine: Machine): readonly string[] {
  if (etcd.includes(machine)) return [memberAddress(machine)];
  const first = controlPlanes.indexOf(machine) % etcd.length;
  return [...etcd.slice(first), ...etcd.slice(0, first)].map(memberAddress);
}

/** The program of `Machines.loadBalancer`. It takes the address at which clients expect the API server. */
export function runLoadBalancer(sim: Sim, machines: Machines): void {
  const servers = (): readonly string[] =>
    machines.controlPlanes.map((machine) => instanceName(machines, API_SERVER, machine));
  startLoadBalancer(sim, { address: API_ADDRESS, servers });
  serveApiPort(sim, createNetTransport(sim));
}

/** The API server that answers for the cluster. `starting`: the port is open or will be, but no server answers yet. */
export function answeringServer(
  { kernel, machines }: NetworkSources,
  servers: ApiServers,
): Server | 'starting' | undefined {
  if (!kernel.isRunning(portOwner(machines))) return undefined;
  const running = [...servers].filter(([process]) => kernel.isRunning(process)).map(([, server]) => server);
  // A stale cache could allow what a newer one forbids.
  return running.toSorted((a, b) => b.cache.revision - a.cache.revision)[0] ?? 'starting';
}

/** The process at the address that clients call. */
export function portOwner({ loadBalancer }: Machines): string {
  return loadBalancer === undefined ? API_SERVER : LOAD_BALANCER;
}
