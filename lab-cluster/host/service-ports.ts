// Listens on ports of this computer for the Services that clients outside the cluster can reach, as long as these
// Services exist. A Service keeps its simulated address in its status, because 127.0.0.1 would mean the pod itself to
// the programs in pods.
import { type Cluster, outsidePorts, schemeOf, type Scheme, type Visit } from '../index.ts';
import type { ListenLocally, LocalPort, SessionLink, SessionReceiver } from './gateway.ts';
import type { LabMessage, ServicePort } from './lab-messages.ts';
import type { Platform } from './pace.ts';

/** The largest number of ports that are opened. Further Services get none. */
const MAX_PORTS = 200;
const CHECK_EVERY_MS = 100;
/** Only administrators may listen on lower ports. Port 80 becomes 8080, and 443 becomes 8443. */
const FIRST_FREE_PORT = 1024;
const PORT_SHIFT = 8000;
/** Where a Service gets a port that depends on its name. Linux and macOS use none of them for outgoing connections. */
const NAMED_PORTS = { first: 20_000, count: 10_000, attempts: 4 };

interface OpenPort {
  visit: Visit;
  scheme: Scheme;
  /** Undefined until the port is open. */
  local: LocalPort | undefined;
  /** Undefined while the Service is not wanted on this computer. */
  opening?: Promise<void>;
}

export interface ServicePortsOptions {
  readonly listen: ListenLocally;
  /** Other Services are listed, but get no port. */
  readonly isWanted: (service: string) => boolean;
  readonly visit: (visit: Visit, receiver: SessionReceiver) => SessionLink;
  /** The port that each `namespace/name:port` has, or had before a reload. */
  readonly assigned: Map<string, number>;
  readonly post: (message: LabMessage) => void;
  readonly platform: Platform;
}

export class ServicePorts {
  readonly #options: ServicePortsOptions;
  readonly #open = new Map<string, OpenPort>();
  #cluster: Cluster | undefined;
  #seenRevision = -1;
  #cancelCheck: (() => void) | undefined;
  #isClosed = false;

  constructor(options: ServicePortsOptions) {
    this.#options = options;
  }

  /** Call this after each change of the cluster, also when another one has replaced it. */
  update(cluster: Cluster): void {
    if (this.#isClosed || (cluster === this.#cluster && cluster.revision === this.#seenRevision)) return;
    this.#cluster = cluster;
    this.#cancelCheck ??= this.#options.platform.after(CHECK_EVERY_MS, () => {
      this.#cancelCheck = undefined;
      this.#check();
    });
  }

  /** Call this when another Service is wanted. It resolves when the ports are open and announced. */
  async openWanted(cluster: Cluster): Promise<void> {
    this.#cluster = cluster;
    this.#check();
    await Promise.all([...this.#open.values()].flatMap(({ opening }) => opening ?? []));
  }

  /** Where a port of this computer leads. */
  visitAt(port: number): Visit | undefined {
    return [...this.#open.values()].find(({ local }) => local?.port === port)?.visit;
  }

  close(): void {
    this.#isClosed = true;
    this.#cancelCheck?.();
    for (const { local } of this.#open.values()) local?.close();
    this.#open.clear();
  }

  #check(): void {
    const cluster = this.#cluster;
    if (cluster === undefined) return;
    this.#seenRevision = cluster.revision;
    const wanted = new Map(outsidePorts(cluster.parts).map((visit) => [`${visit.service}:${visit.port}`, visit]));
    let hasChanged = false;
    for (const [key, { local }] of this.#open) {
      if (wanted.has(key)) continue;
      local?.close();
      this.#open.delete(key);
      this.#options.assigned.delete(key);
      hasChanged = true;
    }
    for (const [key, visit] of wanted) {
      const known = this.#open.get(key);
      const scheme = schemeOf(cluster.parts, visit);
      if (known === undefined && this.#open.size >= MAX_PORTS) continue;
      const isWanted = this.#options.isWanted(visit.service);
      hasChanged ||=
        known === undefined ? !isWanted : addressOf(known.visit) !== addressOf(visit) || known.scheme !== scheme;
      const port: OpenPort = Object.assign(known ?? { local: undefined }, { visit, scheme });
      this.#open.set(key, port);
      if (isWanted) port.opening ??= this.#listen(key, port);
    }
    if (hasChanged) this.#tell();
  }

  #listen(key: string, port: OpenPort): Promise<void> {
    const { visit } = port;
    const connect = (receiver: SessionReceiver): SessionLink => this.#options.visit(port.visit, receiver);
    const { assigned } = this.#options;
    const [earlier, taken] = [assigned.get(key), new Set(assigned.values())];
    const ports = [...(earlier === undefined ? [] : [earlier]), ...portsFor(visit).filter((each) => !taken.has(each))];
    // The path of the packet says why a connection fails.
    return this.#options.listen({ ports, connect, onProblem: () => {} }).then(
      (local) => {
        if (this.#open.get(key) !== port) return local.close();
        port.local = local;
        assigned.set(key, local.port);
        this.#tell();
      },
      // No port is free. The Service stays reachable inside the cluster.
      () => undefined,
    );
  }

  #tell(): void {
    const ports: ServicePort[] = [];
    for (const { visit, scheme, local, opening } of this.#open.values()) {
      if (local === undefined && opening !== undefined) continue;
      const { service, port, to } = visit;
      ports.push({
        service,
        port,
        address: `${to.address}:${to.port}`,
        local: local === undefined ? '' : `${scheme === 'other' ? '' : `${scheme}://`}127.0.0.1:${local.port}`,
      });
    }
    this.#options.post({ event: 'services', ports });
  }
}

function addressOf({ to }: Visit): string {
  return `${to.address}:${to.port}`;
}

/** The port that clients outside the cluster use, then some that are always the same for this Service. */
export function portsFor({ service, port, to }: Visit): readonly number[] {
  const own = to.port < FIRST_FREE_PORT ? to.port + PORT_SHIFT : to.port;
  let sum = port;
  for (const character of service) sum = (sum * 31 + (character.codePointAt(0) ?? 0)) % 1_000_003;
  const { first, count, attempts } = NAMED_PORTS;
  return [own, ...Array.from({ length: attempts }, (_, attempt) => first + ((sum + attempt) % count))];
}
