// The DNS servers of the cluster, which are in pods. A query reaches them like any other packet.
import { type Machine, slot } from '../../base/sim/machine.ts';
import type { DnsResponse } from './dns-records.ts';

/** The address of the Service kube-dns, which kubelets write to /etc/resolv.conf. */
export const CLUSTER_DNS = '10.96.0.10';
export const DNS_PORT = 53;

/**
 * A DNS server as packet walks ask it, at once. Its data is stale when its process has ended, but then no packet
 * reaches it.
 */
interface NameServer {
  resolve(name: string): DnsResponse;
}

/** The servers on a machine, by address. */
export function nameServersOf(machine: Machine): Map<string, NameServer> {
  return slot(machine.kernel, 'nameServers', () => new Map());
}

/** Where the process of a DNS server listens in the simulation. */
export function queryAddress(ip: string): string {
  return `${ip}:${DNS_PORT}/udp`;
}
