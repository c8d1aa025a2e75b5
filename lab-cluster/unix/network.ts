// The network as a program in a pod sees it: names, connections and listening ports.
import type { Task } from '../base/sim/sim.ts';
import type { DownloadRequest, DownloadResult } from './download-types.ts';
import type { Attempt, Bytes, OpenFile } from './open-file.ts';

export type Protocol = 'tcp' | 'udp';

export interface Network {
  /** The pod's addresses. */
  readonly addresses: readonly Bytes[];
  /**
   * Sends one query to a DNS server, for a full name. `type` is A, AAAA, PTR, SRV, CNAME … `sockets/resolver.ts`
   * resolves names as programs do it, with /etc/hosts and the search list.
   */
  lookUp(name: Bytes, type: Bytes, server: Bytes): Task<DnsReply>;
  /**
   * Opens a TCP connection through the simulated network, with kube-proxy's rules. Waits as long as Linux does if
   * nothing answers.
   * Simplified: the datagrams of a UDP client are a connection, too. If they get lost, the result is ETIMEDOUT at once.
   */
  connect(address: Bytes, port: number, protocol?: Protocol, purpose?: Purpose): Task<Attempt<Connection>>;
  /** Tells observers the name that a program has asked for, before the search list completed it. */
  onResolved?(host: Bytes, address: Bytes): void;
  /** Tells observers that a program could not send a request, because the name of its server did not resolve. */
  onUnresolved?(host: Bytes, why: 'unknown' | 'try-again', purpose: Purpose): void;
  /** Accepts connections on ports of the pod. */
  listen(...ports: number[]): Attempt<Listener>;
  listenUdp(port: number): Attempt<Listener>;
  /** The machines that a packet passes, with the address itself as the last one. `silent`: it gets lost on the way. */
  route(address: Bytes): readonly Bytes[] | 'silent' | 'unreachable';
  readonly sockets: readonly SocketFacts[];
  /** The kernel's packet rules as text. Absent in a network that has none. */
  readonly rules?: (format: RuleFormat) => Bytes;
  /** Present only in the network of the user's computer. Programs call `download` of download.ts. */
  readonly download?: (request: DownloadRequest, pid: number) => Task<DownloadResult>;
  /** Present with `download`: whether the address is that of a simulated site without this page. */
  readonly lacksPage?: (address: Bytes, port: number, path: Bytes) => boolean;
  /** Present with `download`: how to reach this host, if it is a name of the user's own cluster. */
  readonly noteOnOwnHost?: (host: Bytes, port: number) => string | undefined;
  /** Present in the network of a machine itself. */
  readonly layout?: (() => NetworkLayout) | undefined;
}

export interface NetworkLayout {
  readonly links: readonly MachineLink[];
  /** The default route is the first. */
  readonly routes: readonly MachineRoute[];
  /** The network namespaces of its pods. */
  readonly namespaces: readonly { readonly name: Bytes; readonly address: Bytes }[];
}

export interface MachineLink {
  readonly name: Bytes;
  readonly type: 'loopback' | 'ether' | 'bridge' | 'vxlan' | 'veth';
  readonly mtu: number;
  /** `10.0.1.1/16` */
  readonly address?: Bytes;
  /** The bridge that it belongs to. */
  readonly master?: Bytes;
  /** The IP address from which its hardware address is formed. */
  readonly hardwareOf: Bytes;
}

export interface MachineRoute {
  /** A range, or `default`. */
  readonly to: Bytes;
  readonly via?: Bytes;
  readonly device: Bytes;
  readonly source: Bytes;
}

/** Why a program connects. */
export interface Purpose {
  /** The request that the program is answering. */
  readonly served?: CarriedRequest | undefined;
  /** The request is a part of steady traffic, which stays out of the trace. */
  readonly isSteady?: boolean;
  /** The simulation only assumes that the real program makes this call, because of this variable. */
  readonly assumedFrom?: string | undefined;
  /** The real program does this in the background, so the connection belongs to no request that it answers. */
  readonly isUpkeep?: boolean;
}

/**
 * Links the server's end of a connection to the client's request, so that observers can follow the request through the
 * server.
 */
export interface CarriedRequest {
  /** Undefined for a connection that only a record follows. It must not change how the server's own calls are sent. */
  readonly isSteady: boolean | undefined;
  /** Whether the client waits for an answer. */
  readonly isWaiting: boolean;
  onRouted(choice: ProxyChoice): void;
  /** Undefined: the server has accepted the login, or has given a good answer. */
  onFault(fault: ServerFault | undefined): void;
}

export type DatabaseProduct = 'MySQL' | 'PostgreSQL' | 'MongoDB' | 'Redis';

/** What a client tells a database. An empty text is a part that it leaves out. */
export interface DatabaseLogin {
  readonly product: DatabaseProduct;
  readonly user: string;
  readonly password: string;
  readonly database: string;
}

/**
 * Why a server gave a bad answer. It has no password, but its names may come from a Secret, so only the judge may show
 * them.
 */
export type ServerFault =
  | {
      readonly type: 'login';
      readonly product: DatabaseProduct;
      readonly user: string;
      readonly reason: 'wrong password' | 'no password' | 'needless password' | 'unknown user' | 'protected mode';
    }
  | { readonly type: 'database'; readonly product: DatabaseProduct; readonly name: string }
  /** The server looked for `file` to answer a request for `path`. */
  | {
      readonly type: 'file';
      readonly path: string;
      readonly file: string;
      readonly reason: 'missing' | 'no index' | 'unreadable';
    }
  /** A program without files has no page at this path. */
  | { readonly type: 'page'; readonly path: string }
  | { readonly type: 'protocol'; readonly expected: 'HTTP' | 'HTTPS' | DatabaseProduct; readonly got: 'HTTP' | 'HTTPS' }
  /** The configuration of the server demands this answer. */
  | { readonly type: 'setting'; readonly setting: RefusingSetting };

export type RefusingSetting =
  | 'body size'
  | 'client address'
  | 'password'
  | 'annotation'
  | 'rate limit'
  | 'method'
  | 'cycle'
  | 'return'
  | 'other entry point'
  | 'unknown entry point'
  | 'external name'
  | 'default backend'
  | 'backend certificate';

/** What an Ingress controller or the proxy of a Gateway chose for a request. */
export interface ProxyChoice {
  /** Absent if no rule matches. The configuration of a Gateway's proxy has no UIDs. */
  readonly route?: { readonly kind: 'Ingress' | 'HTTPRoute'; readonly key: string; readonly uid?: string | undefined };
  /**
   * `namespace/name` of a Service. The proxy of a Gateway knows only the backend's place in the route. Absent if the
   * proxy answers by itself, for example with a redirect.
   */
  readonly backend?: string | { readonly rule: number; readonly index: number } | undefined;
  readonly asked?: { readonly host: string; readonly path: string };
  /** What the rule demands. Absent for a default backend. */
  readonly match?:
    | {
        readonly path: string;
        readonly method?: string | undefined;
        readonly values?: readonly { readonly name: string; readonly value: string }[];
      }
    | undefined;
  /** The path for the backend, after a rewrite. */
  readonly sentPath?: string;
  /** The backend's weight, if it shares the requests of its rule. */
  readonly weight?: { readonly own: number; readonly total: number } | undefined;
  /** A header or cookie has chosen between an Ingress and its canary. */
  readonly isPinned?: boolean;
}

/** The programs that print rules: `iptables-save`, `ipvsadm -Ln`, `nft list ruleset`. */
export type RuleFormat = 'iptables' | 'ipvs' | 'nftables';

/** One end of a TCP connection. It is an open file: the connection ends when no process has a descriptor for it. */
export interface Connection extends OpenFile {
  /** `10.244.1.5:80` */
  readonly local: Bytes;
  readonly remote: Bytes;
  /** Tells the other side that no more data follows, as `shutdown` does it. Reading stays possible. */
  endOutput(): void;
  /** Ends both directions, whatever descriptors there are. */
  close(): void;
  /** The process that uses it, for `ss` and `netstat`. */
  pid: number;
  /**
   * On the client's end of a connection between machines. Data in both directions waits for the task that it returns,
   * if any.
   */
  gate?: (() => Task<void> | undefined) | undefined;
  observer?: ConnectionObserver | undefined;
  /** On the server's end. */
  readonly carries?: CarriedRequest | undefined;
}

/** Sees what passes one end of a connection. It must not change the simulation. */
export interface ConnectionObserver {
  onWrite(bytes: Bytes): void;
  /** Empty if the other side has ended the connection. */
  onRead(bytes: Bytes): void;
  /** This end sends nothing more: it has ended its output, or has closed. */
  onEnd(): void;
}

/** A listening socket. It is an open file, too: the ports close when no process has a descriptor for it. */
export interface Listener extends OpenFile {
  readonly ports: readonly number[];
  /** Returns true if it takes a new connection away from the server. */
  divert?: (connection: Connection) => boolean;
  onClosed?: () => void;
  /** The ports that accept only connections to 127.0.0.1. */
  loopbackPorts: readonly number[];
  /** Undefined: `interrupt` or `close` was called. */
  accept(): Task<Connection | undefined>;
  /** Ends a call of `accept` that waits, as a signal does it. */
  interrupt(): void;
  close(): void;
  readonly isClosed: boolean;
  pid: number;
}

export interface DnsReply {
  readonly code: 'NOERROR' | 'NXDOMAIN' | 'SERVFAIL' | 'REFUSED' | 'timeout';
  readonly records: readonly DnsRecord[];
  /**
   * The code `timeout` means that no server has answered. This is true if the reason is a closed port, and not silence.
   */
  readonly isPortClosed?: boolean;
}

export interface DnsRecord {
  readonly name: Bytes;
  readonly type: Bytes;
  readonly ttl: number;
  /** As `dig` prints it: `10.96.0.1`, `0 100 80 web.default.svc.cluster.local.` */
  readonly data: Bytes;
}

export interface SocketFacts {
  /** `UNCONN`: a UDP port. */
  readonly state: 'LISTEN' | 'ESTABLISHED' | 'UNCONN';
  readonly local: Bytes;
  readonly remote: Bytes;
  readonly pid: number;
}
