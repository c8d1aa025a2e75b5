// The network of the user's computer. It has its own ports, and reaches the cluster as a client outside of it. No
// packet leaves the simulation: a download is a request to the computer's owner.
import {
  connectingNode,
  dockerDesktopPort,
  noteOnAddress,
  noteOnClosedPort,
  noteOnOpenPort,
  showsErrors,
} from './computer-gaps.ts';
import { CONNECTION_STREAM } from '../../api/shared/requests/session.ts';
import { ClientSession, joinConnection } from '../../clients/kubectl/client-session.ts';
import { type AnyVisit, type Visit, VISIT_REFUSED } from '../../cluster/inputs/visits.ts';
import { API_ADDRESS } from '../../components/client/net-transport.ts';
import { lacksPage } from '../../components/network/internet/internet.ts';
import { answerPublicName } from '../../components/network/internet/public-names.ts';
import { INTERNET_CLIENT } from '../../components/network/walk.ts';
import type { Sim, Task } from '../../base/sim/sim.ts';
import { sleep } from '../../base/sim/task.ts';
import type { DownloadResult } from '../../unix/download-types.ts';
import type { Connection, DnsReply, Listener, Network, Protocol, SocketFacts } from '../../unix/network.ts';
import type { Attempt, Bytes } from '../../unix/open-file.ts';
import { connectEnds } from '../../unix/sockets/connection.ts';
import { NetworkNamespace } from '../../unix/sockets/network-namespace.ts';
import { type ComputerLink, machinesOf } from './computer-link.ts';
import type { Process } from '../../unix/program.ts';
import { recordClosedPort, recordPing, recordUnknownName } from './outside-records.ts';
import { noteOnOwnHost } from './own-hosts.ts';
import { localNode } from '../../cluster/presets/local-cluster.ts';

/** How long Linux tries to connect. */
const CONNECT_MS = 127_000;

export class ComputerNetwork implements Network {
  readonly addresses = [INTERNET_CLIENT];
  readonly download: NonNullable<Network['download']>;
  /** While `minikube tunnel` runs, it says where connections go. All addresses of the computer come as 127.0.0.1. */
  tunnel: ((address: string, port: number) => Visit['to'] | undefined) | undefined;
  /** Prints a line among the errors of the program that connects. */
  explain: ((note: string) => Task<void> | undefined) | undefined;
  /** The process that runs at this moment. */
  current: (() => Process | undefined) | undefined;
  readonly lacksPage = lacksPage;
  readonly #own = new NetworkNamespace(INTERNET_CLIENT);
  readonly #sim: Sim;
  readonly #link: ComputerLink;
  readonly #open: ComputerLink['visit'];
  #hasExplainedLocalhost = false;

  constructor(
    sim: Sim,
    link: ComputerLink,
    open: ComputerLink['visit'],
    download: Network['download'] = refuseDownload,
  ) {
    this.download = download;
    this.#open = open;
    this.#sim = sim;
    this.#link = link;
  }

  get sockets(): readonly SocketFacts[] {
    return this.#own.sockets;
  }

  listen(...ports: number[]): Attempt<Listener> {
    return this.#own.listen(ports);
  }

  listenUdp(port: number): Attempt<Listener> {
    return this.#own.udp.listen([port]);
  }

  /** The names of the nodes, of the API server in the kubeconfig, and of the simulated internet resolve. */
  *lookUp(name: Bytes, type: string): Task<DnsReply> {
    const machines = machinesOf(this.#link);
    const host = name.toLowerCase().replace(/\.$/, '');
    // Simplified: with several control planes, the name leads to the oldest instead of their load balancer.
    const node = API_ADDRESS.startsWith(`${host}:`)
      ? machines?.controlPlane
      : machines?.nodes.find((each) => each.name === host);
    if (node !== undefined) return replyWith(node.address, name, type);
    // Courses give their Ingresses such names. Browsers, curl and most resolvers answer them without DNS (RFC 6761).
    if (host.endsWith('.localhost')) return replyWith('127.0.0.1', name, type);
    const reply = answerPublicName({ name, type });
    if (reply.code !== 'NOERROR') recordUnknownName(this.#link, this.current?.(), host);
    return reply;
  }

  /** Simplified: only TCP reaches the cluster. */
  *connect(address: Bytes, port: number, protocol: Protocol = 'tcp'): Task<Attempt<Connection>> {
    const to = `${address}:${port}`;
    yield* this.#print(noteOnAddress(this.#link, address));
    if (!isOwn(address))
      return protocol === 'tcp'
        ? yield* this.#visit({ to: this.tunnel?.(address, port) ?? this.#target(address, port) }, to)
        : { ok: false, error: 'ETIMEDOUT' };
    const own = protocol === 'udp' ? this.#own.udp : this.#own;
    if (protocol === 'tcp' && !own.isListening(port)) {
      const service = this.#mapped(port) ?? this.#link.serviceAt?.(port) ?? (yield* this.#published(port));
      if (service !== undefined) return yield* this.#visit(service, to);
      recordClosedPort(this.#link, this.current?.(), port);
    }
    return own.open(port, { from: `${address}:${own.nextPort()}`, to, namespace: own });
  }

  noteOnOwnHost(host: Bytes, port: number): string | undefined {
    return noteOnOwnHost(this.#link, host, port);
  }

  route(address: Bytes): readonly Bytes[] | 'silent' {
    const { kernel, machines } = this.#link.cluster.parts;
    const isUp = machines.nodes.some((node) => node.address === address && kernel.isOn(node) && kernel.isPlugged(node));
    if (!isOwn(address)) recordPing(this.#link, this.current?.(), address);
    return isOwn(address) || isUp ? [address] : 'silent';
  }

  *#print(note: string | undefined): Task<void> {
    const printing = note === undefined ? undefined : this.explain?.(note);
    if (printing !== undefined) yield* printing;
  }

  #target(address: string, port: number): Visit['to'] {
    const node = connectingNode(this.#link);
    return { address, port, ...(node && { from: node.name }) };
  }

  /** Where minikube, kind or the preset leads a port of the computer. */
  #mapped(port: number): AnyVisit | undefined {
    const { nodes = [], local } = machinesOf(this.#link) ?? {};
    for (const { name, address } of nodes) {
      const mapping = localNode(local, name)?.ports?.find(({ hostPort }) => hostPort === port);
      if (mapping !== undefined) return { to: { address, port: mapping.containerPort } };
    }
    const node = connectingNode(this.#link);
    if (node !== undefined && this.#link.serviceAt?.(port) === undefined)
      return { to: this.#target(node.address, port) };
    const to = this.tunnel?.('127.0.0.1', port);
    return to && { to };
  }

  /** Opens the ports of Services as Docker Desktop does. minikube and kind don't, so their users get advice instead. */
  *#published(port: number): Task<Visit | undefined> {
    const visit = dockerDesktopPort(this.#link, port);
    if (visit === undefined) return undefined;
    if (machinesOf(this.#link)?.local !== undefined) {
      yield* this.#print(noteOnClosedPort(visit));
      return undefined;
    }
    if (!this.#hasExplainedLocalhost && showsErrors(this.current?.())) {
      this.#hasExplainedLocalhost = true;
      yield* this.#print(noteOnOpenPort(port, visit));
    }
    return visit;
  }

  *#visit(visit: AnyVisit, to: Bytes): Task<Attempt<Connection>> {
    const session = new ClientSession((receiver) => this.#open(visit, receiver), [CONNECTION_STREAM]);
    const answer = yield* session.answer.wait();
    if (typeof answer === 'string' || answer.code === VISIT_REFUSED) return { ok: false, error: 'ECONNREFUSED' };
    if (answer.code !== 101) {
      yield* sleep(this.#sim, CONNECT_MS);
      return { ok: false, error: 'ETIMEDOUT' };
    }
    const [near, far] = connectEnds(
      `${INTERNET_CLIENT}:${this.#own.nextPort()}`,
      to,
      (end) => end === far && session.close(),
    );
    this.#sim.spawn(joinConnection(session, CONNECTION_STREAM, far));
    return { ok: true, value: near };
  }
}

function replyWith(address: string, name: Bytes, type: string): DnsReply {
  return { code: 'NOERROR', records: type === 'A' ? [{ name, type, ttl: 0, data: address }] : [] };
}

function* refuseDownload(): Task<DownloadResult> {
  return {
    ok: false,
    reason: 'off',
    sentence: 'Exams, links, grading and the scripts of lessons never download from the real internet.',
  };
}

function isOwn(address: Bytes): boolean {
  return address.startsWith('127.') || address === '0.0.0.0' || address === INTERNET_CLIENT;
}
