// Finds the API server that a client means with a host and a port, and the certificates with which that server answers.
// Simplified: the requests of a client then reach any API server that is up, also if the address names one of several.
import type { Machine } from '../../base/sim/machine.ts';
import { isIpv4 } from '../../base/text/ip.ts';
import {
  announcedServing,
  API_HOST,
  type FindServer,
  type FoundServer,
  STAND_IN_AUTHORITY,
} from '../../components/client/credentials/handshake.ts';
import { API_PORT } from '../../components/kubeadm/installed/cluster-configuration.ts';
import type { Machines } from './machines.ts';
import { readHostFile } from '../../components/node/host-reader.ts';
import { hasHostFiles } from '../../components/node/pod-volumes.ts';

export interface InstalledCertificates {
  authority(): string;
  apiServer(machine: Machine): string;
  /** The authority of the real HTTPS port. Pods get it as `ca.crt`. */
  readonly rootCertificate: string | undefined;
}

const SERVICE = { port: 443, hosts: /^(?:10\.96\.0\.1|kubernetes(?:\.default(?:\.svc(?:\.cluster\.local)?)?)?)$/ };
const LOOPBACK = /^(?:localhost|127\.\d+\.\d+\.\d+|::1)$/;

export function serverFinder(machines: Machines, installed: InstalledCertificates): FindServer {
  return (from, host, port) => {
    const { controlPlane, controlPlanes, loadBalancer, nodes, etcd, laptop } = machines;
    const refused = (address: string) =>
      ({ ok: false, problem: `dial tcp ${address}:${port}: connect: connection refused` }) as const;
    if (SERVICE.hosts.test(host) && port === SERVICE.port && from !== laptop)
      return { ok: true, value: serverOn(controlPlane, installed) };
    const all = [...controlPlanes, ...nodes, ...etcd, ...(loadBalancer ? [loadBalancer] : [])];
    const find = (text: string | undefined): Machine | undefined =>
      all.find(({ name, address }) => text === name || text === address);
    const named = host === API_HOST ? (loadBalancer ?? controlPlane) : (find(host) ?? find(addressInHosts(from, host)));
    const machine = LOOPBACK.test(host) ? from : named;
    if (machine === undefined)
      return {
        ok: false,
        problem: isIpv4(host) ? `dial tcp ${host}:${port}: i/o timeout` : `dial tcp: lookup ${host}: no such host`,
      };
    const isBalancer = machine === loadBalancer;
    const server = serverOn(isBalancer ? controlPlane : machine, installed);
    const listens = isBalancer ? port === API_PORT : controlPlanes.includes(machine) && port === server.port;
    return listens ? { ok: true, value: server } : refused(named?.address ?? '127.0.0.1');
  };
}

/** Administrators often give the endpoint of the control plane a name in /etc/hosts. */
function addressInHosts(machine: Machine, host: string): string | undefined {
  const hosts = hasHostFiles(machine) ? readHostFile(machine, '/etc/hosts') : undefined;
  const lines = (hosts?.ok === true ? hosts.value : '')
    .split('\n')
    .map((line) => line.replace(/#.*/, '').trim().split(/\s+/));
  return lines.find((words) => words.includes(host, 1))?.[0];
}

function serverOn(machine: Machine, installed: InstalledCertificates): FoundServer {
  const announced = announcedServing(machine);
  const root = installed.rootCertificate?.trim();
  return {
    port: announced?.port ?? API_PORT,
    isAsInstalled: announced?.certificate === undefined,
    certificate: announced?.certificate ?? (() => installed.apiServer(machine)),
    clientAuthorities: () => `${announced?.clientAuthorities?.() ?? installed.authority()}\n${root ?? ''}\n`,
    standIns: root ? [STAND_IN_AUTHORITY, root] : [STAND_IN_AUTHORITY],
    authority: () => installed.authority(),
  };
}
