// Allocates cluster IPs and node ports. It reads those in use from the stored Services and IPAddresses, so a restart
// loses nothing. Models pkg/registry/core/service/{ipallocator,portallocator}.
// Allocations in progress are kept in memory. Between several API servers, etcd decides (hooks.ts).
import type { Service } from '../../../api/core/service/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { HEADLESS } from '../../../api/core/service/derived-properties.ts';
import { addressNumber, formatAddress } from '../../../base/sim/address.ts';
import type { Rng } from '../../../base/sim/sim.ts';
import { parseIp, printIp } from '../../../base/text/ip.ts';
import type { PortRange, ServerSettings } from '../server-settings.ts';
import { contains, ServiceRanges } from './ranges.ts';

/** Dry runs return port numbers above this one, which only look like node ports. */
const DRY_RUN_PORT = 32_768;

export class ServiceAllocator {
  readonly #rng: Rng;
  readonly ranges: ServiceRanges;
  readonly nodePorts: PortRange;
  /** Those in use by stored Services. Ports are counted, because a Service may use one for several protocols. */
  readonly #ips = new Set<string>();
  readonly #ports = new Map<number, number>();
  /** Addresses with an IPAddress. */
  readonly #records = new Set<string>();
  /** Allocated for writes that are not finished yet. */
  readonly #pendingIps = new Set<string>();
  readonly #pendingPorts = new Set<number>();

  constructor(rng: Rng, { serviceRange, nodePorts }: ServerSettings) {
    this.ranges = new ServiceRanges(serviceRange);
    this.nodePorts = nodePorts;
    this.#rng = rng;
  }

  /** Called for every change of a stored Service. */
  observe(now: Service | undefined, before: Service | undefined): void {
    if (before !== undefined) this.#count(before, -1);
    if (now !== undefined) this.#count(now, 1);
  }

  /** Called for every change of a stored IPAddress. */
  observeRecord(now: KubeObject | undefined, before: KubeObject | undefined): void {
    if (now !== undefined) this.#records.add(now.metadata.name);
    else if (before !== undefined) this.#records.delete(before.metadata.name);
  }

  /** Begins the allocations of one write. A dry run allocates nothing, but returns values as if it did. */
  open(dryRun: boolean): Allocation {
    return new Allocation(this, dryRun);
  }

  isIpTaken(ip: string): boolean {
    return this.#ips.has(ip) || this.#records.has(ip) || this.#pendingIps.has(ip);
  }

  isPortTaken(port: number): boolean {
    return this.#ports.has(port) || this.#pendingPorts.has(port);
  }

  hold({ ips, ports }: Taken): void {
    for (const ip of ips) this.#pendingIps.add(ip);
    for (const port of ports) this.#pendingPorts.add(port);
  }

  release({ ips, ports }: Taken): void {
    for (const ip of ips) this.#pendingIps.delete(ip);
    for (const port of ports) this.#pendingPorts.delete(port);
  }

  freeIp(): string | undefined {
    const isFree = (number: number): boolean => !this.isIpTaken(formatAddress(number));
    for (const { first, dynamic, last } of this.ranges.ready) {
      const number = this.#draw(dynamic, last, isFree) ?? this.#draw(first, dynamic - 1, isFree);
      if (number !== undefined) return formatAddress(number);
    }
    return undefined;
  }

  freePort(): number | undefined {
    const isFree = (port: number): boolean => !this.isPortTaken(port);
    const { first, last } = this.nodePorts;
    const size = last - first + 1;
    // Models calculateRangeOffset: the lowest ports are kept for Services that request one.
    const dynamic = first + (size <= 16 ? 0 : Math.min(128, Math.max(16, Math.floor(size / 32))));
    return this.#draw(dynamic, last, isFree) ?? this.#draw(first, dynamic - 1, isFree);
  }

  /** Returns the first free value after a random start. */
  #draw(first: number, last: number, isFree: (value: number) => boolean): number | undefined {
    const span = last - first + 1;
    if (span <= 0) return undefined;
    const start = this.#rng.below(span);
    for (let tried = 0; tried < span; tried++) {
      const value = first + ((start + tried) % span);
      if (isFree(value)) return value;
    }
    return undefined;
  }

  #count({ spec }: Service, by: 1 | -1): void {
    for (const address of spec.clusterIPs ?? []) {
      if (address === HEADLESS) continue;
      if (by === 1) this.#ips.add(canonicalIp(address));
      else this.#ips.delete(canonicalIp(address));
    }
    const ports = (spec.ports ?? []).map((port) => port.nodePort ?? 0).concat(spec.healthCheckNodePort ?? 0);
    for (const port of ports) {
      if (port === 0) continue;
      const count = (this.#ports.get(port) ?? 0) + by;
      if (count > 0) this.#ports.set(port, count);
      else this.#ports.delete(port);
    }
  }
}

interface Taken {
  readonly ips: readonly string[];
  readonly ports: readonly number[];
}

/** Everything that one write has allocated, to be released together. Errors have upstream's messages. */
export class Allocation implements Taken {
  readonly ips: string[] = [];
  readonly ports: number[] = [];
  readonly #allocator: ServiceAllocator;
  readonly #dryRun: boolean;

  constructor(allocator: ServiceAllocator, dryRun: boolean) {
    this.#allocator = allocator;
    this.#dryRun = dryRun;
  }

  get isEmpty(): boolean {
    return this.ips.length === 0 && this.ports.length === 0;
  }

  /** Allocates the requested address, or returns an error. A dry run only checks the range. */
  takeIp(address: string): string | undefined {
    const ip = canonicalIp(address);
    const number = addressNumber(parseIp(address)?.bytes ?? []);
    const { ranges } = this.#allocator;
    const around = this.#dryRun ? [ranges.primary] : ranges.ready.filter((range) => contains(range, number));
    const [one] = around;
    if (one === undefined) return 'the provided network does not match the current range';
    if (!around.some(({ first, last }) => number >= first && number <= last))
      return `the provided IP (${ip}) is not in the valid range. The range of valid IPs is ${one.text}`;
    if (this.#dryRun) return undefined;
    if (this.#allocator.isIpTaken(ip)) return 'provided IP is already allocated';
    this.#hold([ip], []);
    return undefined;
  }

  /** Returns a free address. Undefined if the range is full. */
  allocateIp(): string | undefined {
    if (this.#dryRun) return formatAddress(this.#allocator.ranges.primary.base);
    const ip = this.#allocator.freeIp();
    if (ip !== undefined) this.#hold([ip], []);
    return ip;
  }

  takePort(port: number): string | undefined {
    const { first, last } = this.#allocator.nodePorts;
    const isInRange = port >= first && port <= last;
    // In a dry run the port may even be outside the range.
    if (!isInRange && !this.#dryRun)
      return `provided port is not in the valid range. The range of valid ports is ${first}-${last}`;
    if (this.#allocator.isPortTaken(port) || this.ports.includes(port)) return 'provided port is already allocated';
    this.#hold([], [port]);
    return undefined;
  }

  allocatePort(): number | undefined {
    const port = this.#dryRun
      ? Math.max(...(this.ports.length === 0 ? [DRY_RUN_PORT] : this.ports)) + 1
      : this.#allocator.freePort();
    if (port !== undefined) this.#hold([], [port]);
    return port;
  }

  /** Ends the write. The stored Service now uses what it allocated, or everything is free again. */
  settle(): void {
    if (!this.#dryRun) this.#allocator.release(this);
  }

  #hold(ips: readonly string[], ports: readonly number[]): void {
    this.ips.push(...ips);
    this.ports.push(...ports);
    if (!this.#dryRun) this.#allocator.hold({ ips, ports });
  }
}

/** Different spellings of an address have the same result. */
function canonicalIp(address: string): string {
  const ip = parseIp(address);
  return ip === undefined ? address : printIp(ip);
}
